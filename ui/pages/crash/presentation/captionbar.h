#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

#include <functional>

class QAction;
class QMenu;
class QToolButton;

namespace retrylab {

class FittedLabel;

/// The caption or conclusion of a scenario or saved run. In a presentation it also shows the title, the place in the lecture, and
/// the settings that have no control on the page.
class CaptionBar : public QWidget
{
    Q_OBJECT
public:
    /// `titles` returns the entries of the jump menu.
    explicit CaptionBar(std::function<QStringList()> titles, QWidget *parent = nullptr);

    void setText(const QString &text, bool isConclusion);
    void setTitle(const QString &title);
    void setSettings(const std::optional<Experiment> &experiment);
    /// index counts from 0, and is -1 while the user is outside the lecture. A count of 0 hides the navigation.
    void setPlace(int index, int count);
    void setPresenting(bool presenting);
    /// The button that shows the verdicts at every synchronous level.
    void setGridButton(bool visible, bool checked);
    bool isEmpty() const;
    bool skipsOptionalSteps() const;

Q_SIGNALS:
    void jumpWanted(int index);
    /// -1 or 1.
    void moveWanted(int by);
    void gridToggled(bool shown);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void fillMenu(const QStringList &titles);
    void refresh();
    void fitText();
    void fitSettings();

    FittedLabel *m_title, *m_text, *m_settings;
    std::optional<Experiment> m_experiment;
    QToolButton *m_grid, *m_previous, *m_place, *m_next;
    QMenu *m_menu;
    QAction *m_skip;
    int m_index = -1, m_count = 0;
    bool m_isConclusion = false, m_isPresenting = false;
};

} // namespace retrylab

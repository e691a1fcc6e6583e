#pragma once

#include <QWidget>

#include <functional>

class QMenu;
class QToolButton;

namespace retrylab {

class FittedLabel;

/// The caption or conclusion of a scenario or saved run. In a presentation it also shows the place in the lecture.
class CaptionBar : public QWidget
{
    Q_OBJECT
public:
    /// `titles` returns the entries of the jump menu.
    explicit CaptionBar(std::function<QStringList()> titles, QWidget *parent = nullptr);

    void setText(const QString &text, bool isConclusion);
    /// index counts from 0, and is -1 while the user is outside the lecture. A count of 0 hides the navigation.
    void setPlace(int index, int count);
    void setPresenting(bool presenting);
    /// The button that shows the verdicts at every synchronous level.
    void setGridButton(bool visible, bool checked);
    bool isEmpty() const;

Q_SIGNALS:
    void jumpWanted(int index);
    /// -1 or 1.
    void moveWanted(int by);
    void gridToggled(bool shown);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();

    FittedLabel *m_text;
    QToolButton *m_grid, *m_previous, *m_place, *m_next;
    QMenu *m_menu;
    int m_index = -1, m_count = 0;
    bool m_isConclusion = false, m_isPresenting = false;
};

} // namespace retrylab

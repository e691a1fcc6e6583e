#pragma once

#include "session/guaranteesource.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace retrylab {

class ElidedLabel;
class GuaranteeChip;

/// One line with the five guarantees of a design. It searches while it is visible.
class GuaranteeRow : public QWidget
{
    Q_OBJECT
public:
    explicit GuaranteeRow(const QString &workerProgram, QWidget *parent = nullptr);

    void setDesign(const Design &design, const GuaranteeSettings &settings);
    /// What the results do not cover. It takes the place of the cures.
    void setCaveat(const QString &caveat);
    /// For a page that does not show the synchronous level itself.
    void setNamesLevel(bool names) { m_namesLevel = names; }
    bool isSearching() const { return m_source.isSearching(); }

Q_SIGNALS:
    void counterexampleChosen(const retrylab::Experiment &experiment);
    void tableWanted(const retrylab::GuaranteeSettings &settings);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void activate(const GuaranteeChip &chip);
    void refresh();
    QString noteText() const;
    void fit();

    GuaranteeSource m_source;
    QLabel *m_title;
    QList<GuaranteeChip *> m_chips;
    ElidedLabel *m_note;
    QToolButton *m_all;
    QString m_caveat;
    bool m_namesLevel = false;
};

} // namespace retrylab

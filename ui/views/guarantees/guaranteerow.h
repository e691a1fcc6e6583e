#pragma once

#include "session/guaranteesource.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class GuaranteeChip;

/// The five guarantees of a design. It searches while it is visible.
class GuaranteeRow : public QWidget
{
    Q_OBJECT
public:
    explicit GuaranteeRow(const QString &workerProgram, QWidget *parent = nullptr);

    void setDesign(const Design &design, const GuaranteeSettings &settings);
    /// What the results do not cover.
    void setCaveat(const QString &caveat);
    /// In a narrow column, the guarantees take two lines below their title.
    void setStacked(bool stacked);
    const GuaranteeTable &table() const { return m_source.table(); }
    bool isSearching() const { return m_source.isSearching(); }

Q_SIGNALS:
    /// table() or isSearching() may have changed.
    void changed();
    void counterexampleChosen(const retrylab::Experiment &experiment);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void activate(const GuaranteeChip &chip);
    void refresh();

    GuaranteeSource m_source;
    QLabel *m_title;
    QList<GuaranteeChip *> m_chips;
    QLabel *m_note;
    QString m_caveat;
};

} // namespace retrylab

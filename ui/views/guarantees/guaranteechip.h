#pragma once

#include "guarantees/guarantee.h"

#include <QAbstractButton>

namespace retrylab {

/// One guarantee as a sign and a word. Its width does not depend on the result.
class GuaranteeChip : public QAbstractButton
{
    Q_OBJECT
public:
    explicit GuaranteeChip(FaultClass fault);

    /// Also updates the texts to the current language.
    void setGuarantee(const Guarantee &cell, const GuaranteeSettings &settings, const QString &caveat);
    const Guarantee &guarantee() const { return m_cell; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    FaultClass m_fault;
    Guarantee m_cell;
};

} // namespace retrylab

#pragma once

#include "simulation/search/coverage.h"

#include <QWidget>

class QLabel;

namespace retrylab {

/// The checklist of an attack: a sign and a short line for each kind of fault.
class CoverageList : public QWidget
{
    Q_OBJECT
public:
    explicit CoverageList(QWidget *parent = nullptr);

    /// With `isFinal`, screen readers announce the list.
    void setLines(const QList<CoverageLine> &lines, bool isFinal);
    const QList<CoverageLine> &lines() const { return m_lines; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void indentLabels();

    QList<CoverageLine> m_lines;
    QList<QLabel *> m_labels;
};

} // namespace retrylab

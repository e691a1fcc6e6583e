#pragma once

#include "session/guaranteesource.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class GuaranteeView;

/// A table of guarantees above its legend. It searches while it is visible.
class GuaranteePanel : public QWidget
{
    Q_OBJECT
public:
    /// What happens if the rows and the available height differ.
    enum class Fit {
        Scroll,
        Grow,  ///< The panel is as high as its rows.
        Scale, ///< The text is as large as fits, for a slide.
    };

    GuaranteePanel(const QString &workerProgram, Fit fit, QWidget *parent = nullptr);

    GuaranteeSource &source() { return m_source; }
    GuaranteeView &view() const { return *m_view; }

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void refresh();
    QString legendOf(const GuaranteeTable &table) const;
    int reserveLegend();
    void fit();
    void scaleText();

    GuaranteeSource m_source;
    Fit m_fit;
    GuaranteeView *m_view;
    QLabel *m_legend;
};

} // namespace retrylab

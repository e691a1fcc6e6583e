#pragma once

#include "export/exportdialog.h"
#include "export/figure.h"

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QLineEdit;
class QScrollArea;
class QTimer;

namespace retrylab {

/// A figure for lecture notes of what the window showed when this was opened.
class FigureDialog : public ExportDialog
{
    Q_OBJECT
public:
    FigureDialog(const FigureContent &content, Scheme scheme, QWidget *parent = nullptr);

    /// As chosen now.
    FigureOptions options() const;
    void saveAs(const QString &path) override;

protected:
    QString suggestedName() const override;
    QString filters() const override;
    void copy() override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void draw();
    void suggestTitle();
    /// Restores the choices of the last time, and stores each change from now on.
    void rememberChoices();

    FigureContent m_content;
    QList<QCheckBox *> m_parts; ///< In the order of m_content.parts().
    QString m_suggestedTitle;
    QLineEdit *m_title, *m_caption;
    QDoubleSpinBox *m_width;
    QComboBox *m_preset, *m_scheme, *m_format, *m_scale;
    QCheckBox *m_masked;
    QScrollArea *m_preview;
    QTimer *m_soon; ///< One drawing for many changes.
};

} // namespace retrylab

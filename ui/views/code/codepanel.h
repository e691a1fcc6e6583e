#pragma once

#include "views/code/codeplace.h"

#include <QWidget>

class QToolButton;

namespace retrylab {

class ElidedLabel;
class PlainCombo;

/// Shows the design as server code, marking the current lines and those where a server crashed. Its widgets are created when it
/// is first shown; until then it only stores what it is given.
class CodePanel : public QWidget
{
    Q_OBJECT
public:
    using QWidget::QWidget;

    /// Shows the code for this experiment's design.
    void setExperiment(const Experiment &experiment);
    /// `activeWorker` is the worker whose step is marked. With -1, the panel chooses one.
    void setMoment(const Moment &moment, int activeWorker);
    CodeLanguage language() const { return m_language; }
    void setLanguage(CodeLanguage language);
    /// Saves the code as a standalone program.
    void saveFile(const QString &path);
    void setVisible(bool visible) override;

Q_SIGNALS:
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    void make();
    void retranslate();
    void write();
    void mark();
    void chooseFile();

    PlainCombo *m_languages = nullptr;
    QToolButton *m_save = nullptr;
    ElidedLabel *m_design = nullptr;
    MarkedCode *m_code = nullptr; ///< These four are created on first show.
    Experiment m_experiment;
    CodeLanguage m_language = CodeLanguage::Python;
    QList<CodeLine> m_lines;
    CodePlace m_now, m_crash;
};

} // namespace retrylab

#pragma once

#include "code/servercode.h"
#include "history/moment.h"

#include <QWidget>

#include <array>

class QToolButton;

namespace retrylab {

class MarkedCode;
class PlainCombo;

/// The design as the code of a server, with the lines that happen now, and those where a server died.
/// Its parts are made when it is shown first: at the start of the window there is nothing of it but what it was told.
class CodePanel : public QWidget
{
    Q_OBJECT
public:
    using QWidget::QWidget;

    /// Whose code it is.
    void setExperiment(const Experiment &experiment);
    /// activeWorker: whose step happens now; -1 leaves the choice to the panel.
    void setMoment(const Moment &moment, int activeWorker);
    CodeLanguage language() const { return m_language; }
    void setLanguage(CodeLanguage language);
    /// The program to take home.
    void saveFile(const QString &path);
    void setVisible(bool visible) override;

Q_SIGNALS:
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    struct Place
    {
        int step = -1; ///< -1: nowhere.
        bool relay = false;
        bool operator==(const Place &) const = default;
    };
    void make();
    void retranslate();
    void write();
    void mark();
    void chooseFile();

    PlainCombo *m_languages = nullptr;
    QToolButton *m_save = nullptr;
    MarkedCode *m_code = nullptr; ///< None of the three is there yet.
    Experiment m_experiment;
    CodeLanguage m_language = CodeLanguage::Python;
    QList<CodeLine> m_lines;
    Place m_now, m_death;
};

} // namespace retrylab

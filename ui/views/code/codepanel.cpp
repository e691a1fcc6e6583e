#include "views/code/codepanel.h"

#include "export/codegen/savedprogram.h"
#include "session/backgroundtask.h"
#include "support/files/atomicwrite.h"
#include "widgets/elidedlabel.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

void CodePanel::setVisible(bool visible)
{
    if (visible && !m_code)
        make();
    QWidget::setVisible(visible);
}

void CodePanel::make()
{
    m_languages = new PlainCombo;
    m_save = new QToolButton;
    m_design = new ElidedLabel;
    m_code = new MarkedCode;
    for (const CodeLanguage language : codeLanguages)
        m_languages->addItem(codeLanguageName(language));
    m_languages->setCurrentIndex(int(m_language));
    m_languages->setObjectName(QStringLiteral("codeLanguage"));
    m_languages->showWhole();
    m_save->setObjectName(QStringLiteral("saveCode"));
    m_save->setFocusPolicy(Qt::StrongFocus);
    m_code->setObjectName(QStringLiteral("code"));

    auto *head = new QHBoxLayout;
    head->addWidget(m_languages);
    head->addWidget(m_save);
    head->addWidget(m_design, 1); // It may be another design than that of the last run.
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_code, 1);

    connect(m_languages, &QComboBox::currentIndexChanged, this, [this](int index) { setLanguage(codeLanguages[index]); });
    connect(m_save, &QToolButton::clicked, this, &CodePanel::chooseFile);
    retranslate();
    write();
}

void CodePanel::setExperiment(const Experiment &experiment)
{
    const bool isOther = experiment.design != m_experiment.design;
    const bool hasOtherPragmas = durabilityCode(experiment, m_language) != durabilityCode(m_experiment, m_language);
    m_experiment = experiment;
    if (isOther)
        m_now = m_crash = {}; // They referred to the previous design.
    if (isOther || hasOtherPragmas)
        write();
}

void CodePanel::setLanguage(CodeLanguage language)
{
    if (std::exchange(m_language, language) == language)
        return;
    if (!m_code)
        return;
    m_languages->setCurrentIndex(int(language));
    write();
}

void CodePanel::setMoment(const Moment &moment, int activeWorker)
{
    const CodePlace now = runningPlaceAt(moment, m_experiment.design, activeWorker);
    const CodePlace crash = crashPlaceAt(moment, m_experiment.design);
    if (std::pair(now, crash) == std::pair(m_now, m_crash))
        return;
    m_now = now;
    m_crash = crash;
    mark();
}

void CodePanel::write()
{
    if (!m_code)
        return;
    m_design->setText(tr("Design: %1").arg(inOneLine(m_experiment.design.title())));
    m_lines = durabilityCode(m_experiment, m_language) + serverCode(m_experiment.design, m_language);
    m_code->setCode(textOfCode(m_lines));
    mark();
}

void CodePanel::mark()
{
    if (!m_code)
        return;
    const Design &design = m_experiment.design;
    const MarkedCode::Lines now = linesOfPlace(m_lines, design, m_now), crash = linesOfPlace(m_lines, design, m_crash);
    m_code->mark(now, linesOfCrash(m_lines, design, m_crash));
    QStringList heard{tr("The design in %1.").arg(codeLanguageName(m_language))};
    if (now.first >= 0)
        heard << tr("Executing line %1: %2").arg(now.first + 1).arg(m_lines[now.first].text.trimmed());
    if (crash.first >= 0)
        heard << tr("The server was killed at line %1: %2").arg(crash.first + 1).arg(m_lines[crash.first].text.trimmed());
    m_code->setAccessibleName(heard.join(u' '));
}

// ---- the program to take home ----

void CodePanel::saveFile(const QString &path)
{
    const auto program = savedProgram(m_experiment, m_language);
    if (!program)
        return Q_EMIT failed(program.error());
    BackgroundTask::run(
        *this, [path, bytes = program->toUtf8()] { return writeWhole(path, bytes); },
        [this](const Result<> &saved) {
            if (!saved)
                Q_EMIT failed(saved.error());
        });
}

void CodePanel::chooseFile()
{
    const QString suffix = codeFileSuffix(m_language);
    const QString filter = codeLanguageName(m_language) + QStringLiteral(" (*.%1);;").arg(suffix) + tr("All files (*)");
    const QString path = QFileDialog::getSaveFileName(
        this, tr("Save as a standalone program"), QStringLiteral("retrylab-%1.%2").arg(m_experiment.design.id, suffix), filter);
    if (!path.isEmpty())
        saveFile(path);
}

void CodePanel::retranslate()
{
    m_languages->setAccessibleName(tr("Programming language"));
    m_languages->setPurpose(tr("The language used to show and save the design"));
    m_languages->setToolTip(m_languages->purpose());
    m_save->setText(tr("Save…"));
    m_save->setToolTip(tr("Save a standalone program that starts a server, kills it at the selected kill point and retries"));
    m_code->setWhatsThis(
        tr("The design as server code. Highlighted lines are executing; a cross marks where a server was killed."));
}

void CodePanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange && m_code) {
        retranslate();
        write(); // The comments in the code are translated too.
    }
    QWidget::changeEvent(event);
}

} // namespace retrylab

#include "breakpage/programwindow.h"

#include "breakpage/checklistview.h"
#include "files/typedpath.h"
#include "labfile/scratchfolder.h"
#include "program/programattack.h"
#include "program/programtext.h"
#include "widgets/screenreader.h"

#include <QCheckBox>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QShortcut>
#include <QVBoxLayout>

namespace retrylab {

namespace {

QString nameOf(const QString &language)
{
    return language == u"c"            ? QStringLiteral("C")
           : language == u"javascript" ? QStringLiteral("JavaScript")
           : language == u"python"     ? QStringLiteral("Python")
                                       : QStringLiteral("Shell");
}

const QString kSetting = QStringLiteral("ownProgram");
const Request kRequest{QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};

} // namespace

ProgramWindow::ProgramWindow(QWidget *parent)
    : QDialog(parent), m_rights(new QLabel), m_summary(new QLabel), m_command(new QLineEdit), m_choose(new QPushButton),
      m_new(new QPushButton), m_start(new QPushButton), m_cutsPower(new QCheckBox), m_newStarter(new QAction(this)),
      m_newCorrect(new QAction(this)), m_checks(new CheckListView)
{
    setAttribute(Qt::WA_DeleteOnClose);
    m_command->setObjectName(QStringLiteral("programCommand"));
    m_command->setText(QSettings().value(kSetting).toString()); // The last command that was tested.
    m_choose->setObjectName(QStringLiteral("chooseProgram"));
    m_new->setObjectName(QStringLiteral("newProgram"));
    m_cutsPower->setObjectName(QStringLiteral("cutPower"));
    m_cutsPower->setChecked(true);
    m_start->setObjectName(QStringLiteral("attackProgram"));
    m_newStarter->setObjectName(QStringLiteral("newStarter"));
    m_newCorrect->setObjectName(QStringLiteral("newCorrectProgram"));
    m_summary->setObjectName(QStringLiteral("programSummary"));
    m_rights->setObjectName(QStringLiteral("programRights"));
    m_choose->setAutoDefault(false);
    m_new->setAutoDefault(false);
    m_start->setDefault(true);
    m_new->setMenu(new QMenu(this));
    m_new->menu()->addActions({m_newStarter, m_newCorrect});
    for (QLabel *label : {m_rights, m_summary}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    auto *line = new QHBoxLayout;
    line->addWidget(m_command, 1);
    line->addWidget(m_choose);
    line->addWidget(m_new);
    line->addWidget(m_start);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_rights);
    layout->addLayout(line);
    layout->addWidget(m_cutsPower);
    layout->addWidget(m_checks, 1);
    layout->addWidget(m_summary);
    resize(980, 560);
    connect(m_choose, &QPushButton::clicked, this, &ProgramWindow::choose);
    connect(m_newStarter, &QAction::triggered, this, [this] { chooseNew(ProgramTemplate::Starter); });
    connect(m_newCorrect, &QAction::triggered, this, [this] { chooseNew(ProgramTemplate::Correct); });
    connect(new QShortcut(QKeySequence(Qt::Key_F5), this), &QShortcut::activated, m_start, &QPushButton::click);
    connect(m_start, &QPushButton::clicked, this, &ProgramWindow::start);
    connect(m_command, &QLineEdit::textChanged, this, [this] { setWorking(m_isWorking); });
    retranslate();
    setWorking(false);
}

void ProgramWindow::choose()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose a program"));
    if (path.isEmpty())
        return;
    const auto command = ProgramCommand::fromFile(path);
    if (command)
        m_command->setText(command->text());
    else
        showMessage(command.error().text());
}

void ProgramWindow::chooseNew(ProgramTemplate kind)
{
    QStringList filters;
    for (const QString &language : programLanguages())
        filters << QStringLiteral("%1 (*.%2)").arg(nameOf(language), programSuffix(language));
    QString chosen = filters[programLanguages().indexOf(u"python")];
    // An existing file is never replaced, so no confirmation is needed.
    QString path = QFileDialog::getSaveFileName(this, tr("New program"), QStringLiteral("submit.py"),
                                                filters.join(QStringLiteral(";;")), &chosen, QFileDialog::DontConfirmOverwrite);
    if (path.isEmpty())
        return;
    const QString suffix = QFileInfo(path).suffix();
    QString language = programLanguages()[filters.indexOf(chosen)];
    for (const QString &one : programLanguages())
        language = programSuffix(one) == suffix ? one : language;
    if (programSuffix(language) != suffix)
        path += u'.' + programSuffix(language);
    makeNew(language, path, kind);
}

void ProgramWindow::makeNew(const QString &language, const QString &path, ProgramTemplate kind)
{
    m_task.queueAlways([this, language, path, kind](const BackgroundTask::Context &context) {
        const auto made = makeProgram(language, path, kind);
        const auto command = made ? ProgramCommand::fromFile(path) : made.error();
        context.post([this, language, path, kind, made, command] {
            if (!made)
                return showMessage(made.error().text());
            const QFileInfo source(path);
            const QString built = source.absolutePath() + u'/' + source.completeBaseName();
            m_command->setText(command ? command->text() : ProgramCommand{{built}}.text());
            m_command->setFocus();
            QString message = (kind == ProgramTemplate::Starter
                                   ? tr("%1 is not safe to retry yet. Test it, then fix the first check that fails.")
                                   : tr("%1 is a correct implementation. Edit it, then test it."))
                                  .arg(source.fileName());
            if (language == u"c")
                message += u' ' + tr("Compile it first: %1")
                                      .arg(QStringLiteral("cc %1 -lsqlite3 -o %2").arg(shellWord(path), shellWord(built)));
            showMessage(message);
        });
    });
}

/// Starts a test, or cancels the running one.
void ProgramWindow::start()
{
    if (m_isWorking) {
        m_task.requestStop();
        return;
    }
    const auto command = ProgramCommand::fromText(m_command->text());
    if (!command) {
        showMessage(command.error().text());
        return;
    }
    m_report.reset();
    m_testedCommand = m_command->text();
    QSettings().setValue(kSetting, m_testedCommand);
    setWorking(true);
    m_checks->clearResults();
    showSummary();
    m_task.restart([this, command = *command, cutsPower = m_cutsPower->isChecked()](const BackgroundTask::Context &context) {
        const auto checked = [this, context](const CheckResult &result) {
            context.post([this, result] { m_checks->addResult(result); });
        };
        const ScratchFolder folder;
        const auto report = attackProgram({.command = command,
                                           .request = kRequest,
                                           .folder = folder.path(),
                                           .cutsPower = cutsPower,
                                           .stop = context.stopToken(),
                                           .checked = checked});
        context.post([this, report] { take(report); });
    });
}

void ProgramWindow::take(const ProgramReport &report)
{
    m_report = report;
    for (const CheckResult &result : report.checks)
        m_checks->addResult(result);
    setWorking(false);
    showSummary();
    if (report.trouble)
        m_command->setFocus(); // The command may need fixing.
}

void ProgramWindow::setWorking(bool working)
{
    m_isWorking = working;
    m_start->setText(working                                            ? tr("Cancel")
                     : m_report && m_command->text() == m_testedCommand ? tr("Test again")
                                                                        : tr("Test it"));
    m_start->setEnabled(working || !m_command->text().trimmed().isEmpty());
    m_command->setEnabled(!working);
    for (QWidget *other : std::initializer_list<QWidget *>{m_choose, m_new, m_cutsPower})
        other->setEnabled(!working);
}

void ProgramWindow::showSummary()
{
    if (!m_report)
        m_summary->setText(m_isWorking ? tr("Testing…") : QString());
    else if (m_report->error)
        showMessage(m_report->error->text());
    else if (m_report->trouble)
        showMessage(programErrorText(*m_report->trouble));
    else
        showMessage((m_report->complete && m_report->failures().isEmpty() ? QStringLiteral("✓ ") : QString()) +
                    programSummary(*m_report).join(QStringLiteral("\n• "))); // The verdict and the evidence for it.
}

void ProgramWindow::showMessage(const QString &text)
{
    m_summary->setText(text);
    speak(*m_summary, text);
}

void ProgramWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QDialog::changeEvent(event);
}

void ProgramWindow::retranslate()
{
    setWindowTitle(tr("Test my program"));
    m_rights->setText(
        tr("The program runs with your permissions, so test only programs you trust. It is invoked as COMMAND FILE SCOPE RID "
           "PAYLOAD. It must use FILE, a new SQLite database with the tables jobs and requests, and print NEW n, REPLAY n or "
           "PAYLOAD_CONFLICT."));
    m_command->setPlaceholderText(tr("for example: %1").arg(QStringLiteral("python3 submit.py")));
    m_command->setAccessibleName(tr("Command"));
    m_command->setToolTip(tr("The command that starts your program, without FILE and the arguments after it"));
    m_choose->setText(tr("Choose…"));
    m_choose->setToolTip(tr("Choose an executable or a source file"));
    m_new->setText(tr("New program"));
    m_new->setToolTip(tr("Create a program to use as a starting point"));
    m_newStarter->setText(tr("Starter for homework, without deduplication…"));
    m_newCorrect->setText(tr("Correct example…"));
    m_cutsPower->setText(tr("Test power cuts"));
    m_cutsPower->setToolTip(tr("Simulate power cuts: data written without an fsync may be missing after the restart"));
    m_start->setToolTip(tr("Run all checks on the program as it is now (F5)"));
    setWorking(m_isWorking);
    showSummary();
}

} // namespace retrylab

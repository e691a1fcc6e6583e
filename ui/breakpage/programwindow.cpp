#include "breakpage/programwindow.h"

#include "labfile/scratchfolder.h"
#include "program/newprogram.h"
#include "program/programtext.h"
#include "widgets/screenreader.h"

#include <QCheckBox>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalBlocker>
#include <QSplitter>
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
      m_new(new QPushButton), m_start(new QPushButton), m_cutsPower(new QCheckBox), m_list(new QListWidget),
      m_story(new QPlainTextEdit)
{
    setAttribute(Qt::WA_DeleteOnClose);
    m_command->setObjectName(QStringLiteral("programCommand"));
    m_command->setText(QSettings().value(kSetting).toString()); // The last command that was tested.
    m_choose->setObjectName(QStringLiteral("chooseProgram"));
    m_new->setObjectName(QStringLiteral("newProgram"));
    m_cutsPower->setObjectName(QStringLiteral("cutPower"));
    m_cutsPower->setChecked(true);
    m_start->setObjectName(QStringLiteral("attackProgram"));
    m_list->setObjectName(QStringLiteral("programWeaknesses"));
    m_story->setObjectName(QStringLiteral("programStory"));
    m_summary->setObjectName(QStringLiteral("programSummary"));
    m_rights->setObjectName(QStringLiteral("programRights"));
    m_choose->setAutoDefault(false);
    m_new->setAutoDefault(false);
    m_start->setDefault(true);
    m_list->setWordWrap(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setResizeMode(QListView::Adjust);
    m_story->setReadOnly(true);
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
    auto *found = new QSplitter(Qt::Horizontal);
    found->addWidget(m_list);
    found->addWidget(m_story);
    found->setChildrenCollapsible(false);
    found->setSizes({320, 440});
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_rights);
    layout->addLayout(line);
    layout->addWidget(m_cutsPower);
    layout->addWidget(found, 1);
    layout->addWidget(m_summary);
    resize(780, 460);
    connect(m_choose, &QPushButton::clicked, this, &ProgramWindow::choose);
    connect(m_new, &QPushButton::clicked, this, &ProgramWindow::chooseNew);
    connect(m_start, &QPushButton::clicked, this, &ProgramWindow::start);
    connect(m_command, &QLineEdit::textChanged, this, [this] { setWorking(m_isWorking); });
    connect(m_list, &QListWidget::currentRowChanged, this, &ProgramWindow::showChosen);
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

void ProgramWindow::chooseNew()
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
    makeNew(language, path);
}

void ProgramWindow::makeNew(const QString &language, const QString &path)
{
    m_task.queueAlways([this, language, path](const BackgroundTask::Context &context) {
        const auto made = makeProgram(language, path);
        const auto command = made ? ProgramCommand::fromFile(path) : made.error();
        context.post([this, language, path, made, command] {
            if (!made)
                return showMessage(made.error().text());
            const QFileInfo source(path);
            const QString built = source.absolutePath() + u'/' + source.completeBaseName();
            m_command->setText(command ? command->text() : ProgramCommand{{built}}.text());
            m_command->setFocus();
            showMessage(language == u"c" ? tr("%1 is a correct implementation. Compile it first: %2")
                                               .arg(source.fileName(), QStringLiteral("cc %1 -lsqlite3 -o %2").arg(path, built))
                                         : tr("%1 is a correct implementation. Edit it, then test it.").arg(source.fileName()));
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
    m_failures.clear();
    m_report.reset();
    m_runs = 0;
    QSettings().setValue(kSetting, m_command->text());
    setWorking(true);
    showList();
    m_task.restart([this, command = *command, cutsPower = m_cutsPower->isChecked()](const BackgroundTask::Context &context) {
        const auto found = [this, context](const ProgramFailure &failure) {
            context.post([this, failure] {
                m_failures.append(failure);
                showList();
            });
        };
        const auto progressed = [this, context](int runs) {
            context.post([this, runs] {
                m_runs = runs;
                showSummary();
            });
        };
        const ScratchFolder folder;
        const auto report = attackProgram({.command = command,
                                           .request = kRequest,
                                           .folder = folder.path(),
                                           .cutsPower = cutsPower,
                                           .stop = context.stopToken(),
                                           .found = found,
                                           .progressed = progressed});
        context.post([this, report] { take(report); });
    });
}

void ProgramWindow::take(const ProgramReport &report)
{
    m_report = report;
    m_failures = report.weaknesses;
    showList();
    setWorking(false);
    if (m_failures.isEmpty())
        m_command->setFocus(); // The list is empty, and the command may need fixing.
}

void ProgramWindow::setWorking(bool working)
{
    m_isWorking = working;
    m_start->setText(working ? tr("Cancel") : tr("Test it"));
    m_start->setEnabled(working || !m_command->text().trimmed().isEmpty());
    m_command->setEnabled(!working);
    for (QWidget *other : std::initializer_list<QWidget *>{m_choose, m_new, m_cutsPower})
        other->setEnabled(!working);
}

void ProgramWindow::showList()
{
    const int before = m_list->currentRow();
    {
        const QSignalBlocker quiet(m_list);
        m_list->clear();
        for (const ProgramFailure &one : std::as_const(m_failures)) {
            QString text = programFaultWord(one.fault);
            if (one.source)
                text += QStringLiteral(" · %1:%2").arg(QFileInfo(one.source->file).fileName()).arg(one.source->line);
            text += u'\n' + programAttemptLabel(one);
            m_list->addItem(text);
        }
        m_list->setCurrentRow(before >= 0 && before < m_list->count() ? before : m_list->count() > 0 ? 0 : -1);
    }
    showChosen();
    showSummary();
}

void ProgramWindow::showSummary()
{
    if (!m_report)
        m_summary->setText(m_isWorking ? tr("Failures appear here as they are found… Runs so far: %1").arg(m_runs) : QString());
    else if (m_report->error)
        showMessage(m_report->error->text());
    else if (m_report->trouble)
        showMessage(programErrorText(*m_report->trouble));
    else
        showMessage((m_report->complete && m_failures.isEmpty() ? QStringLiteral("✓ ") : QString()) +
                    programSummary(*m_report).join(QStringLiteral("\n• "))); // The verdict and the evidence for it.
}

void ProgramWindow::showChosen()
{
    const int row = m_list->currentRow();
    m_story->setPlainText(row >= 0 && row < m_failures.size() ? storyOf(m_failures[row]).join(u'\n') : QString());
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
    m_new->setText(tr("New program…"));
    m_new->setToolTip(tr("Create a correct program to use as a starting point"));
    m_cutsPower->setText(tr("Test power cuts"));
    m_cutsPower->setToolTip(tr("Simulate power cuts: data written without an fsync may be missing after the restart"));
    m_start->setToolTip(tr("Kill the program before each file change and retry; also run two instances concurrently"));
    m_list->setAccessibleName(tr("Failures"));
    m_story->setAccessibleName(tr("How it happens"));
    setWorking(m_isWorking);
    showList();
}

} // namespace retrylab

#include "pages/coding/commandbar.h"

#include "handlers/report/programtext.h"
#include "handlers/tracing/programcommand.h"
#include "session/backgroundtask.h"
#include "support/files/typedpath.h"

#include <QCheckBox>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSettings>

namespace retrylab {

namespace {

QString programLanguageName(const QString &language)
{
    return language == u"c"            ? QStringLiteral("C")
           : language == u"javascript" ? QStringLiteral("JavaScript")
           : language == u"python"     ? QStringLiteral("Python")
                                       : QStringLiteral("Shell");
}

const QString kCommandSetting = QStringLiteral("ownProgram");

} // namespace

CommandBar::CommandBar()
    : m_command(new QLineEdit), m_choose(new QPushButton), m_new(new QPushButton), m_cutsPower(new QCheckBox),
      m_newStarter(new QAction(this)), m_newCorrect(new QAction(this))
{
    m_command->setObjectName(QStringLiteral("programCommand"));
    m_command->setText(QSettings().value(kCommandSetting).toString());
    m_choose->setObjectName(QStringLiteral("chooseProgram"));
    m_new->setObjectName(QStringLiteral("newProgram"));
    m_cutsPower->setObjectName(QStringLiteral("cutPower"));
    m_cutsPower->setChecked(true);
    m_newStarter->setObjectName(QStringLiteral("newStarter"));
    m_newCorrect->setObjectName(QStringLiteral("newCorrectProgram"));
    m_new->setMenu(new QMenu(m_new)); // As the first child of this widget, it would break the tab order.
    m_new->menu()->addActions({m_newStarter, m_newCorrect});
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_command, 1);
    row->addWidget(m_choose);
    row->addWidget(m_new);
    row->addWidget(m_cutsPower);
    setFocusProxy(m_command);
    connect(m_choose, &QPushButton::clicked, this, &CommandBar::choose);
    connect(m_newStarter, &QAction::triggered, this, [this] { chooseNew(ProgramTemplate::Starter); });
    connect(m_newCorrect, &QAction::triggered, this, [this] { chooseNew(ProgramTemplate::Correct); });
    connect(m_command, &QLineEdit::returnPressed, this, &CommandBar::testRequested);
    connect(m_command, &QLineEdit::editingFinished, this, [this] {
        if (m_command->isModified())
            Q_EMIT commandChanged();
    });
    retranslate();
}

QString CommandBar::command() const
{
    return m_command->text();
}

bool CommandBar::cutsPower() const
{
    return m_cutsPower->isChecked();
}

void CommandBar::remember() const
{
    m_command->setModified(false);
    QSettings().setValue(kCommandSetting, command());
}

void CommandBar::setCommand(const QString &text)
{
    m_command->setText(text);
    m_command->setFocus();
    Q_EMIT commandChanged();
}

void CommandBar::choose()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose a program"));
    if (path.isEmpty())
        return;
    BackgroundTask::run(
        *this, [path] { return ProgramCommand::fromFile(path); },
        [this](const Result<ProgramCommand> &chosen) {
            if (chosen)
                setCommand(chosen->text());
            else
                Q_EMIT failed(chosen.error());
        });
}

void CommandBar::chooseNew(ProgramTemplate kind)
{
    QStringList filters;
    for (const QString &language : programLanguages())
        filters << QStringLiteral("%1 (*.%2)").arg(programLanguageName(language), programSuffix(language));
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

void CommandBar::makeNew(const QString &language, const QString &path, ProgramTemplate kind)
{
    const QFileInfo source(path);
    const QString built = source.absolutePath() + u'/' + source.completeBaseName();
    QString message = (kind == ProgramTemplate::Starter
                           ? tr("%1 is not safe to retry yet. Test it, then fix the first check that fails.")
                           : tr("%1 is a correct implementation. Edit it, then test it."))
                          .arg(source.fileName());
    if (language == u"c")
        message += u' ' +
                   tr("Compile it first: %1").arg(QStringLiteral("cc %1 -lsqlite3 -o %2").arg(shellWord(path), shellWord(built)));
    BackgroundTask::run(
        *this,
        [language, path, kind, built]() -> Result<ProgramCommand> {
            if (const auto made = makeProgram(language, path, kind); !made)
                return made.error();
            const auto script = ProgramCommand::fromFile(path);
            return script ? *script : ProgramCommand{{built}};
        },
        [this, message](const Result<ProgramCommand> &made) {
            if (!made) {
                Q_EMIT failed(made.error());
                return;
            }
            setCommand(made->text());
            Q_EMIT created(message);
        });
}

void CommandBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void CommandBar::retranslate()
{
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
    m_cutsPower->setToolTip(tr("Simulate power cuts: data written without an fsync may be missing after the restart") + u'\n' +
                            durabilityRuleText(true));
}

} // namespace retrylab

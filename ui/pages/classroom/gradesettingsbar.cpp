#include "pages/classroom/gradesettingsbar.h"

#include "handlers/assignments/assignments.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"

#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

namespace {

enum RuleIndex { StrictRuleIndex, LenientRuleIndex };
enum ScoringIndex { PartialCreditIndex, AllOrNothingIndex };

} // namespace

GradeSettingsBar::GradeSettingsBar(const QList<QWidget *> &actions)
    : m_assignmentLabel(new QLabel), m_ruleLabel(new QLabel), m_scoringLabel(new QLabel), m_commandLabel(new QLabel),
      m_buildLabel(new QLabel), m_mainLabel(new QLabel), m_assignment(new QComboBox), m_rule(new QComboBox),
      m_scoring(new QComboBox), m_command(new QLineEdit), m_build(new QLineEdit), m_mainName(new QLineEdit)
{
    m_assignment->setObjectName(QStringLiteral("gradeAssignment"));
    m_rule->setObjectName(QStringLiteral("gradeDurability"));
    m_scoring->setObjectName(QStringLiteral("gradeScoring"));
    m_command->setObjectName(QStringLiteral("gradeCommand"));
    m_build->setObjectName(QStringLiteral("gradeBuild"));
    m_mainName->setObjectName(QStringLiteral("gradeMainFile"));
    for (const QString &id : assignmentIds())
        m_assignment->addItem(QString(), id);
    m_rule->addItems({QString(), QString()});
    m_scoring->addItems({QString(), QString()});
    for (QComboBox *box : {m_assignment, m_rule, m_scoring})
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto *layout = new QVBoxLayout(this);
    auto *choices = new QHBoxLayout, *fields = new QHBoxLayout;
    layout->setContentsMargins({});
    layout->addLayout(choices);
    layout->addLayout(fields);
    const auto add = [](QHBoxLayout *row, QLabel *label, QWidget *field, int stretch) {
        row->addWidget(label);
        row->addWidget(field, stretch);
        label->setBuddy(field);
    };
    add(choices, m_assignmentLabel, m_assignment, 0);
    add(choices, m_ruleLabel, m_rule, 0);
    add(choices, m_scoringLabel, m_scoring, 0);
    for (QWidget *action : actions)
        choices->addWidget(action);
    choices->addStretch();
    add(fields, m_commandLabel, m_command, 2);
    add(fields, m_buildLabel, m_build, 2);
    add(fields, m_mainLabel, m_mainName, 1);
    connect(m_assignment, &QComboBox::currentIndexChanged, this,
            [this] { Q_EMIT assignmentChosen(m_assignment->currentData().toString()); });
    for (const QComboBox *box : {m_rule, m_scoring})
        connect(box, &QComboBox::currentIndexChanged, this, &GradeSettingsBar::settingsChanged);
    for (const QLineEdit *field : {m_command, m_build, m_mainName}) {
        connect(field, &QLineEdit::returnPressed, this, &GradeSettingsBar::returnPressed);
        connect(field, &QLineEdit::textChanged, this, &GradeSettingsBar::settingsChanged);
    }
    retranslate();
}

void GradeSettingsBar::setSettings(const Assignment &assignment, const GradingSettings &settings)
{
    const bool isEdited = this->settings() != std::exchange(m_loaded, settings);
    if (std::exchange(m_loadedAssignment, &assignment) == &assignment && isEdited)
        return;
    const QSignalBlocker blocker(this);
    m_assignment->setCurrentIndex(m_assignment->findData(assignment.id));
    m_rule->setCurrentIndex(settings.isStrict ? StrictRuleIndex : LenientRuleIndex);
    m_scoring->setCurrentIndex(settings.givesPartialCredit ? PartialCreditIndex : AllOrNothingIndex);
    m_command->setText(settings.command);
    m_build->setText(settings.build);
    m_mainName->setText(settings.mainName);
    m_ruleLabel->setVisible(testsDurability(assignment));
    m_rule->setVisible(testsDurability(assignment));
    m_scoringLabel->setVisible(!assignment.rules.isEmpty());
    m_scoring->setVisible(!assignment.rules.isEmpty());
    for (QWidget *part : std::initializer_list<QWidget *>{m_commandLabel, m_command, m_buildLabel, m_build})
        part->setVisible(!assignment.service);
}

GradingSettings GradeSettingsBar::settings() const
{
    return {m_command->text().trimmed(), m_build->text().trimmed(), m_mainName->text().trimmed(),
            m_rule->currentIndex() == StrictRuleIndex, m_scoring->currentIndex() == PartialCreditIndex};
}

void GradeSettingsBar::setEditable(bool isEditable)
{
    for (QWidget *field : std::initializer_list<QWidget *>{m_assignment, m_rule, m_scoring, m_command, m_build, m_mainName})
        field->setEnabled(isEditable);
}

void GradeSettingsBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void GradeSettingsBar::retranslate()
{
    m_assignmentLabel->setText(tr("Assignment"));
    for (int index = 0; index < m_assignment->count(); ++index) {
        const QList<ProgramStage> stages = assignmentWithId(m_assignment->itemData(index).toString()).stages();
        m_assignment->setItemText(index, stages.size() == 1 ? programStageTitle(stages.constFirst()) : tr("Handler"));
    }
    m_ruleLabel->setText(tr("Durability"));
    m_rule->setItemText(StrictRuleIndex, tr("Strict, as in the course"));
    m_rule->setItemText(LenientRuleIndex, tr("Lenient: accept SQLite’s defaults"));
    m_rule->setToolTip(durabilityRuleText(true) + u'\n' + durabilityRuleText(false));
    m_scoringLabel->setText(tr("Scoring"));
    m_scoring->setItemText(PartialCreditIndex, tr("Partial credit"));
    m_scoring->setItemText(AllOrNothingIndex, tr("All or nothing"));
    m_scoring->setToolTip(tr("With partial credit, the score is the fraction of the task’s rules that a program meets. Doing no "
                             "better than the starter earns nothing."));
    m_commandLabel->setText(tr("Command"));
    m_command->setPlaceholderText(tr("Python, or for example: node {}"));
    m_command->setToolTip(tr("Starts a program in another language. It runs in the student’s folder; {} is the main file."));
    m_buildLabel->setText(tr("Build"));
    m_build->setPlaceholderText(tr("None, or for example: make"));
    m_build->setToolTip(tr("Compiles a program before it is tested. It runs in the student’s folder; {} is the main file."));
    m_mainLabel->setText(tr("Main file"));
    m_mainName->setPlaceholderText(tr("Automatic"));
    m_mainName->setToolTip(tr("The name of the file to run if a student submitted several"));
}

} // namespace retrylab

#include "pages/classroom/gradingsession.h"

#include "model/experiment/experiment.h"

#include <algorithm>

namespace retrylab {

GradingSession::GradingSession(QString download, ClassGrades grades)
    : m_download(std::move(download)), m_grades(std::move(grades))
{
    connect(&m_saves, &SaveQueue::errorChanged, this, &GradingSession::stateChanged);
}

void GradingSession::setState(State state, const std::optional<Error> &problem)
{
    m_state = state;
    m_grades.problem = problem;
    Q_EMIT stateChanged();
}

void GradingSession::open(const Assignment &assignment)
{
    setState(State::Reading);
    m_task.restart([this, download = m_download, chosen = &assignment](const BackgroundTask::Context &context) {
        context.post([this, grades = readClassGrades(download, *chosen, context.stopToken())] {
            m_grades = grades;
            m_tested.clear();
            Q_EMIT reset();
            setState(State::Idle, grades.problem);
        });
    });
}

void GradingSession::grade(const GradingSettings &settings)
{
    setState(State::Grading);
    const GradingOptions chosen{.command = settings.command,
                                .build = settings.build,
                                .mainName = settings.mainName,
                                .request = Experiment().request,
                                .requiresStrictDurability = settings.isStrict,
                                .assignment = m_grades.assignment};
    m_task.restart([this, settings, chosen, submissions = m_grades.submissions(),
                    rows = m_grades.rowsToGrade(settings)](const BackgroundTask::Context &context) {
        if (const auto checked = checkGradingOptions(chosen); !checked)
            return context.post([this, error = checked.error()] { setState(State::Idle, error); });
        context.post([this, settings] { useSettings(settings); }); // Only now, so that a mistyped command keeps the grades.
        const int checksEach = int(chosen.assignment->checks().size()), allChecks = checksEach * int(rows.size());
        int finished = 0, checks = 0;
        GradingOptions options = chosen;
        options.stop = context.stopToken();
        options.checked = [&](const CheckResult &) {
            checks = std::min(checks + 1, checksEach);
            context.post([this, done = finished * checksEach + checks, allChecks] { Q_EMIT progressed(done, allChecks); });
        };
        for (const qsizetype row : rows) {
            const Grade grade = gradeSubmission(submissions[row], options);
            if (options.stop.stop_requested())
                break;
            context.post([this, row, grade] { addGrade(row, grade); });
            ++finished;
            checks = 0;
        }
        context.post([this] { setState(State::Idle); });
    });
}

void GradingSession::useSettings(const GradingSettings &settings)
{
    if (std::exchange(m_grades.settings, settings) == settings)
        return;
    for (ClassGrades::Row &row : m_grades.rows)
        row.result.reset();
    m_tested.clear();
    Q_EMIT reset();
}

QString GradingSession::saveKey(qsizetype row, QStringView kind) const
{
    return QStringLiteral("%1 %2 %3").arg(kind, m_grades.assignment->id, m_grades.rows.at(row).submission.student);
}

void GradingSession::addGrade(qsizetype row, const Grade &grade)
{
    const Submission submission = m_grades.rows.at(row).submission;
    const GradeRecord record = recordOf(submission, grade, m_grades.settings.isStrict);
    m_grades.rows[row].result = record;
    m_tested.insert(row, grade);
    if (grade.status != Grade::Status::Error) {
        m_saves.add(saveKey(row, u"result"),
                    [store = GradeStore(*m_grades.assignment), submission, record, settings = m_grades.settings] {
                        return store.writeResult(submission, record, settings);
                    });
    }
    Q_EMIT rowChanged(row);
}

void GradingSession::setEdit(qsizetype row, const TeacherEdit &edit)
{
    if (std::exchange(m_grades.rows[row].edit, edit) == edit)
        return;
    m_saves.add(saveKey(row, u"edit"), [store = GradeStore(*m_grades.assignment), submission = m_grades.rows.at(row).submission,
                                        edit] { return store.writeEdit(submission, edit); });
    Q_EMIT rowChanged(row);
}

void GradingSession::retranslate()
{
    for (auto grade = m_tested.cbegin(); grade != m_tested.cend(); ++grade) {
        ClassGrades::Row &row = m_grades.rows[grade.key()];
        row.result = recordOf(row.submission, *grade, m_grades.settings.isStrict);
    }
}

} // namespace retrylab

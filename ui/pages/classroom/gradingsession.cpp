#include "pages/classroom/gradingsession.h"

#include "classroom/grading/classgrader.h"
#include "handlers/sandbox/confinement.h"
#include "model/experiment/experiment.h"

#include <algorithm>

namespace retrylab {

GradingSession::GradingSession(QString download, ClassGrades grades)
    : m_download(std::move(download)), m_grades(std::move(grades))
{
    connect(&m_saves, &SaveQueue::errorChanged, this, [this] {
        Q_EMIT stateChanged();
        reloadReviews(); // The folder may have become unreadable too, or readable again.
    });
    connect(&m_saves, &SaveQueue::written, this, [this](const QString &key) {
        const auto row = std::ranges::find(std::as_const(m_grades.rows), key, &ClassGrades::Row::key);
        if (m_changes.remove(key) && row != m_grades.rows.cend())
            readReviews({*row}, {});
    });
    reloadReviews();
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
    m_task.restart([this, download = m_download, chosen = &assignment,
                    encoding = m_grades.nameEncoding](const BackgroundTask::Context &context) {
        context.post([this, grades = readClassGrades(download, *chosen, encoding, context.stopToken())] { setGrades(grades); });
    });
}

void GradingSession::reopen(NameEncoding encoding)
{
    if (m_state != State::Idle)
        return;
    m_task.restart([this, download = m_download, chosen = m_grades.assignment, encoding](const BackgroundTask::Context &context) {
        context.post([this, read = readClassGrades(download, *chosen, encoding, context.stopToken())] {
            if (read.problem)
                return setState(State::Idle, read.problem);
            ClassGrades grades = read;
            grades.carryOver(m_grades);
            if (!std::ranges::equal(grades.rows, m_grades.rows, {}, &ClassGrades::Row::key, &ClassGrades::Row::key) ||
                grades.records().size() > m_grades.records().size())
                return setGrades(grades);
            m_grades.downloadTime = grades.downloadTime;
            m_grades.nameEncoding = grades.nameEncoding;
            setState(State::Idle);
            reloadReviews();
        });
    });
}

void GradingSession::setGrades(const ClassGrades &grades)
{
    m_grades = grades;
    for (ClassGrades::Row &row : m_grades.rows)
        row.review = m_changes.value(row.key).appliedTo(row.review);
    m_tested.clear();
    Q_EMIT reset();
    setState(State::Idle, grades.problem);
    reloadReviews(); // A change may have been saved after they were read.
}

void GradingSession::grade(const GradingSettings &settings, const QList<qsizetype> &rows)
{
    setState(State::Grading);
    const GradingOptions chosen{.command = settings.command,
                                .build = settings.build,
                                .mainName = settings.mainName,
                                .request = Experiment().request,
                                .requiresStrictDurability = settings.isStrict,
                                .givesPartialCredit = settings.givesPartialCredit,
                                .isUnconfined = !canConfine(),
                                .assignment = m_grades.assignment};
    QList<Submission> submissions;
    for (const qsizetype row : rows)
        submissions << m_grades.rows.at(row).submission;
    m_task.restart([this, settings, chosen, submissions, rows](const BackgroundTask::Context &context) {
        if (const auto checked = checkGradingOptions(chosen); !checked)
            return context.post([this, error = checked.error()] { setState(State::Idle, error); });
        context.post([this, settings] { useSettings(settings); }); // Only now, so that a mistyped command keeps the grades.
        const int checksEach = int(chosen.assignment->checks().size()), allChecks = checksEach * int(rows.size());
        const auto progress = [&](qsizetype index, int checks) {
            context.post([this, done = int(index) * checksEach + checks, allChecks] { Q_EMIT progressed(done, allChecks); });
        };
        const auto graded = [&](qsizetype index, const Grade &grade) {
            context.post([this, row = rows[index], grade] { addGrade(row, grade); });
        };
        GradingOptions options = chosen;
        options.stop = context.stopToken();
        gradeClass(submissions, options, {progress, graded});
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

void GradingSession::addGrade(qsizetype row, const Grade &grade)
{
    const Submission submission = m_grades.rows.at(row).submission;
    const GradeRecord record = recordOf(submission, grade, m_grades.settings.isStrict);
    m_grades.rows[row].result = record;
    m_tested.insert(row, std::make_shared<const Grade>(grade));
    if (grade.status != Grade::Status::Error) {
        m_saves.add(m_grades.rows.at(row).key + QStringLiteral(" result"),
                    [store = GradeStore(*m_grades.assignment), submission, record, settings = m_grades.settings] {
                        return store.writeResult(submission, record, settings);
                    });
    }
    Q_EMIT rowChanged(row);
}

void GradingSession::setEdit(qsizetype row, const TeacherEdit &shown, const TeacherEdit &edit)
{
    if (shown == edit)
        return;
    m_changes[m_grades.rows.at(row).key].add(shown, edit);
    saveChange(row);
}

void GradingSession::resolveConflict(qsizetype row, bool usesOther)
{
    const ClassGrades::Row &shown = m_grades.rows.at(row);
    if (shown.review.conflicts.isEmpty())
        return;
    const TeacherEdit &other = shown.review.conflicts.constFirst();
    ReviewChange &change = m_changes[shown.key];
    change.dismiss(other);
    if (usesOther)
        change.add(shown.review.edit, other);
    saveChange(row);
}

void GradingSession::saveChange(qsizetype row)
{
    const ClassGrades::Row &shown = m_grades.rows.at(row);
    m_saves.add(shown.key, [store = GradeStore(*m_grades.assignment), submission = shown.submission,
                            change = m_changes.value(shown.key)] { return store.changeReview(submission, change); });
    setStoredReview(row, shown.review);
}

void GradingSession::setStoredReview(qsizetype row, const Review &stored)
{
    const Review review = m_changes.value(m_grades.rows.at(row).key).appliedTo(stored);
    if (std::exchange(m_grades.rows[row].review, review) != review)
        Q_EMIT rowChanged(row);
}

void GradingSession::adoptReview(qsizetype row, const Review &stored)
{
    const ClassGrades::Row &shown = m_grades.rows.at(row);
    if (stored.isSaved || stored.damage || shown.review.edit.isEmpty())
        return setStoredReview(row, stored);
    m_changes[shown.key].add({}, shown.review.edit); // Its folder is gone or inaccessible, so this may be the only copy.
    saveChange(row);
}

void GradingSession::reloadReviews(const std::function<void()> &done)
{
    readReviews(m_grades.rows, done);
}

void GradingSession::readReviews(const QList<ClassGrades::Row> &rows, const std::function<void()> &done)
{
    m_saves.read([this, rows, done, download = m_download, time = m_grades.downloadTime,
                  store = GradeStore(*m_grades.assignment)](const BackgroundTask::Context &context) {
        QHash<QString, Review> reviews;
        for (const ClassGrades::Row &row : rows)
            reviews.insert(row.key, store.readReview(row.submission));
        std::optional<Error> error;
        for (const Result<> &checked : {checkDownloadUnchanged(download, time), store.checkReadable()})
            error = checked ? error : checked.error();
        context.post([this, reviews, done, error] {
            if (std::exchange(m_readError, error) != error)
                Q_EMIT stateChanged();
            for (qsizetype row = 0; row < m_grades.rows.size(); ++row) {
                if (const auto stored = reviews.constFind(m_grades.rows.at(row).key); stored != reviews.cend())
                    adoptReview(row, *stored);
            }
            if (done)
                done();
        });
    });
}

void GradingSession::retranslate()
{
    for (auto grade = m_tested.cbegin(); grade != m_tested.cend(); ++grade) {
        ClassGrades::Row &row = m_grades.rows[grade.key()];
        row.result = recordOf(row.submission, **grade, m_grades.settings.isStrict);
    }
}

} // namespace retrylab

#include "pages/course/codingpanel.h"

#include "handlers/assignments/assignments.h"
#include "pages/coding/codingpage.h"
#include "session/progressstore.h"

#include <QLocale>
#include <QVBoxLayout>

namespace retrylab {

namespace {

QList<ProgramStage> programStagesWith(const QStringList &ids)
{
    QList<ProgramStage> stages = programStages();
    stages.removeIf([&ids](ProgramStage stage) { return !ids.contains(programStageId(stage)); });
    return stages;
}

QStringList courseIdsOf(const QList<ProgramStage> &stages)
{
    QStringList ids;
    for (const ProgramStage stage : programStages()) {
        if (stages.contains(stage))
            ids << programStageId(stage);
    }
    return ids;
}

} // namespace

CodingPanel::CodingPanel(ProgressStore &store, QWidget *parent) : QWidget(parent), m_store(store), m_page(new CodingPage)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_page);
    setFocusProxy(m_page);
    connect(m_page, &CodingPage::testingChanged, this, &CodingPanel::testingChanged);
    connect(m_page, &CodingPage::courseRequested, this, &CodingPanel::courseRequested);
    connect(m_page, &CodingPage::stageRequested, this,
            [this](ProgramStage stage) { Q_EMIT stageRequested(programStageId(stage)); });
    connect(m_page, &CodingPage::nextRequested, this,
            [this](ProgramStage stage) { Q_EMIT nextRequested(programStageId(stage)); });
    connect(m_page, &CodingPage::tested, this,
            [this](const QString &code, const QList<ProgramStage> &passed, const QString &assignment,
                   const StageWarnings &warnings) { recordTest(assignment, code, courseIdsOf(passed), warnings); });
}

void CodingPanel::showStage(const QString &id)
{
    const ProgramStage stage = programStagesWith({id}).value(0);
    const Assignment &assignment = assignmentOf(stage);
    m_page->offerCode(m_store.progress().handlers.value(assignment.id).code, assignment);
    showProgress();
    m_page->showStage(stage);
}

void CodingPanel::showOwnProgram()
{
    m_page->showOwnProgram();
}

void CodingPanel::showProgress()
{
    for (const Assignment *assignment : assignments()) {
        const SavedHandler saved = m_store.progress().handlers.value(assignment->id);
        m_page->setPassedStages(programStagesWith(saved.stages), saved.code, *assignment, saved.warnings);
    }
}

void CodingPanel::test()
{
    m_page->test();
}

void CodingPanel::step()
{
    m_page->step();
}

bool CodingPanel::isTesting() const
{
    return m_page->isTesting();
}

void CodingPanel::recordTest(const QString &assignment, const QString &code, const QStringList &stages,
                             const StageWarnings &warnings)
{
    if (code.isEmpty())
        return;
    if (code.size() > kMaxHandlerLength) {
        const QString text = tr("This test does not count towards your progress, because the code is longer than %1 characters.");
        return Q_EMIT failed({ErrorCode::BadArgument, text.arg(QLocale().toString(kMaxHandlerLength)), {}});
    }
    const SavedHandler handler{code, stages, QDateTime::fromSecsSinceEpoch(QDateTime::currentSecsSinceEpoch()).toUTC(), warnings};
    m_store.edit({[assignment, handler](Progress &saved) {
                      keepBestHandlers(saved.handlers, {{assignment, handler}});
                  },
                  {},
                  false});
    showProgress();
    Q_EMIT progressChanged();
}

} // namespace retrylab

#include "pages/course/lessonsview.h"

#include "course/lessons/course.h"
#include "course/lessons/tasks.h"
#include "course/progress/coursestatus.h"
#include "course/progress/progressmerge.h"
#include "course/progress/score.h"
#include "course/lessons/reviews.h"
#include "pages/course/codingpanel.h"
#include "pages/course/courselist.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonstage.h"
#include "pages/course/milestonepage.h"
#include "pages/course/missedlist.h"
#include "pages/puzzles/puzzleview.h"
#include "pages/reviews/reviewpage.h"
#include "support/i18n/language.h"
#include "views/questions/questionbox.h"
#include "views/run/runfigure.h"
#include "widgets/card.h"
#include "widgets/pagesplitter.h"
#include "widgets/scaledfont.h"

#include <QAction>
#include <QDir>
#include <QEvent>
#include <QGuiApplication>
#include <QInputMethod>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {
const QString kLastLessonSetting = QStringLiteral("lastLesson"), kLastFolderSetting = QStringLiteral("lastLessonFolder");
constexpr QSizeF kUnzoomedLines(76, 38); ///< The size of a page, in lines of text, from which the lesson's font grows.
constexpr qreal kMaxZoom = 1.2;

/// If a lesson begins by asking for a kill point, its first run has no kill and would seem to contradict the answer.
void showPickedKill(const LessonPage &page, LessonStage &stage)
{
    for (const QuestionBox *box : page.boxes()) {
        if (const auto correct = box->correctRun())
            stage.addCorrectRun(box->question().id, *correct);
    }
    const Lesson &lesson = *page.lesson();
    if (!lesson.questions.isEmpty() && lesson.questions.constFirst().kind == Question::Kind::KillPoint)
        stage.show(lesson.questions.constFirst().id, {});
}
}

LessonsView::LessonsView(const QString &workerProgram, const QString &progressFile, QWidget *parent)
    : PageView(parent), m_workerProgram(workerProgram), m_store(progressFile), m_path(new QLabel), m_score(new QLabel),
      m_list(new CourseList), m_page(new LessonPage), m_stage(new LessonStage(workerProgram)),
      m_milestone(new MilestonePage(workerProgram)), m_missed(new MissedList), m_columns(new PageSplitter(Qt::Horizontal)),
      m_reading(new PageSplitter(Qt::Horizontal)), m_content(new QWidget), m_session(workerProgram),
      m_handIn(*this, m_store, m_session)
{
    m_path->setObjectName(QStringLiteral("corePath"));
    m_path->setWordWrap(true);
    m_path->setIndent(kPageSpacing);
    m_content->setBackgroundRole(QPalette::Base);
    m_milestone->hide();
    m_score->setObjectName(QStringLiteral("score"));
    m_score->setWordWrap(true);
    auto *left = new QWidget;
    left->setAutoFillBackground(true);
    auto *leftLayout = new QVBoxLayout(left);
    leftLayout->setContentsMargins(kPageSpacing, kPageSpacing, 0, 0);
    leftLayout->setSpacing(4);
    leftLayout->addWidget(m_path);
    leftLayout->addWidget(m_list, 1);
    m_milestone->addToSummary({m_score, m_missed}, m_handIn.nameField());
    m_columns->addWidget(left);
    m_reading->addWidget(m_page);
    m_reading->addWidget(m_stage);
    m_reading->setChildrenCollapsible(false);
    m_reading->setStretchFactor(0, 1);
    m_reading->setStretchFactor(1, 1);
    m_reading->setSizes({500, 610});
    auto *contentLayout = new QVBoxLayout(m_content);
    contentLayout->setContentsMargins(0, 0, 0, 0);
    contentLayout->addWidget(m_reading);
    contentLayout->addWidget(m_milestone);
    m_columns->addWidget(m_content);
    m_columns->setChildrenCollapsible(false);
    m_columns->setMainPanel(1);
    m_columns->setSizes({255, 1095});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_columns);

    connect(m_list, &QTreeWidget::currentItemChanged, this, &LessonsView::openLesson);
    connect(m_list, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem *item) {
        if (!CourseList::idOf(item).isEmpty())
            enterItem();
    });
    connect(m_list, &QTreeWidget::itemClicked, this, &LessonsView::enterStage);
    connect(m_milestone, &MilestonePage::editorRequested, this, &LessonsView::showStage);
    connect(m_milestone, &MilestonePage::nextRequested, this, &LessonsView::openNext);
    connect(m_milestone, &MilestonePage::handInRequested, &m_handIn, &HandInWriter::start);
    connect(m_milestone, &MilestonePage::manualRequested, this, &LessonsView::manualRequested);
    connect(m_milestone, &MilestonePage::counterexampleChosen, this, &PageView::counterexampleRequested);
    connect(m_milestone, &MilestonePage::itemRequested, this, &LessonsView::openItem);
    connect(m_missed, &MissedList::retryRequested, this, [this](const QString &id) {
        openUnanswered(id);
        m_isRetry = true;
    });
    connect(m_milestone, &MilestonePage::practiceRequested, this, [this] {
        m_list->openPractice(progress());
        enterItem();
    });
    connect(m_page, &LessonPage::runRequested, this, [this] {
        m_page->confirmRun(progress(), [this] {
            m_runs = m_page->runs();
            m_isPreview = false;
            const QList<LessonRun> runs = m_page->runsForFeedback();
            m_page->setRunning(true, 0, int(runs.size()));
            m_session.run(runs);
        });
    });
    connect(m_page, &LessonPage::entered, this,
            [this](const Question &question, const AnswerDraft &draft) { m_store.enter(m_page->lesson()->id, question, draft); });
    connect(m_page, &LessonPage::worked, this, [this](const Question &question, const TaskActivity &more) {
        m_store.addActivity(m_page->lesson()->id, question.id, more);
    });
    connect(m_page, &LessonPage::cancelRequested, this, [this] {
        m_session.cancel();
        m_page->setRunning(false);
    });
    connect(m_page, &LessonPage::shown, m_stage, qOverload<const QString &, const QString &>(&LessonStage::show));
    connect(m_page, &LessonPage::currentQuestionChanged, m_stage, &LessonStage::follow);
    connect(m_page, &LessonPage::playRequested, this, [this](const Question &question) {
        showPuzzle(&question);
        m_puzzle->setFocus();
    });
    connect(m_page, &LessonPage::nextRequested, this, &LessonsView::openNext);
    connect(m_page, &LessonPage::startOverRequested, this, [this] {
        startOver(m_page->lesson()->id);
        reloadLesson();
    });
    connect(m_stage, &LessonStage::labRequested, this, &LessonsView::replayRequested);
    connect(m_stage, &LessonStage::widened, this, [this, left](bool isWide) {
        const int text = m_page->width(); // Keep this width, so the text does not reflow.
        left->setVisible(!isWide);
        m_columns->refresh();
        m_content->layout()->activate();
        m_reading->setSizes({text, m_reading->width() - m_reading->handleWidth() - text});
    });
    connect(&m_session, &LessonSession::failed, this, &LessonsView::failed);
    connect(&m_session, &LessonSession::made, this, &LessonsView::lessonMade);
    connect(&m_session, &LessonSession::progressed, this, [this](int done, int total) {
        if (!m_isPreview)
            m_page->setRunning(true, done, total);
    });
    connect(&m_session, &LessonSession::finished, this, &LessonsView::takeFindings);
    connect(&m_session, &LessonSession::lessonsRead, this, &LessonsView::takeShelf);
    connect(&m_store, &ProgressStore::failed, this, &LessonsView::failed);
    connect(&m_store, &ProgressStore::changedOnDisk, this, &LessonsView::takeExternalChanges);
    m_lastLesson = QSettings().value(kLastLessonSetting).toString();
    m_lastFolder = QSettings().value(kLastFolderSetting).toString();
    m_builtIn.directory = builtInLessons();
    m_session.read(m_builtIn.directory);
    retranslate();
}

LessonsView::~LessonsView()
{
    delete m_coding; // Both refer to m_store.
    delete m_review;
}

void LessonsView::takeShelf(const QString &directory, const LessonShelf &shelf)
{
    Shelf &into = directory == builtInLessons() ? m_builtIn : m_own;
    if (into.directory != directory)
        return; // Another folder has been chosen since.
    if (&into == &m_own && directory != m_lastFolder && !shelf.lessons.isEmpty())
        m_lastLesson = shelf.lessons.constFirst().id;
    const QList<Lesson> reviews = &into == &m_builtIn ? reviewLessons() : QList<Lesson>();
    into = {directory, {inCourseOrder(shelf.lessons + reviews), shelf.errors}, false};
    fillList();
    if (m_puzzle && m_puzzle->isVisibleTo(window())) // A resumed puzzle takes its keys at once.
        m_puzzle->setFocus();
    const bool isLoaded = !m_own.isLoading && !m_builtIn.content.lessons.isEmpty();
    if (isLoaded && !std::exchange(m_hasResumed, true) && m_list->isVisibleTo(window()))
        enterStage();
    for (const Error &error : shelf.errors)
        Q_EMIT failed(error);
}

void LessonsView::setOwnLessons(const QString &directory)
{
    setCoding(false);
    m_own = {directory, {}, !directory.isEmpty()};
    if (directory.isEmpty())
        fillList();
    else
        m_session.read(directory);
}

void LessonsView::makeOwnLesson(const QString &folder)
{
    m_session.make(folder);
}

void LessonsView::setHidesOutcomes(bool hides)
{
    m_page->setMustPredict(hides);
}

QList<Lesson> LessonsView::allLessons() const
{
    return m_own.content.lessons + m_builtIn.content.lessons;
}

void LessonsView::fillList()
{
    m_list->fill(QDir(m_own.directory).dirName(), m_own.content, m_builtIn.content);
    m_handIn.setLessons(allLessons());
    updateScores();
    m_list->open(m_lastLesson);
}

void LessonsView::updateScores()
{
    const QList<Lesson> lessons = allLessons();
    const CourseStatus status = courseStatusOf(lessons, progress());
    m_list->showProgress(progress(), status);
    m_path->setText(status.coreText() +
                    (status.left.isEmpty() ? QString() : u'\n' + tr("About %1 min left").arg(status.minutesLeft)));
    m_missed->setProgress(lessons, progress());
    m_milestone->setStatus(status);
    if (showsReview())
        m_review->refresh();
    const HandIn handedIn = handInOf(lessons, progress(), {}, {});
    m_score->setText(passedStagesText(handedIn.progress) + u'\n' + coreScore(lessons, handedIn).text());
}

void LessonsView::openLesson(QTreeWidgetItem *item)
{
    const QString id = CourseList::idOf(item);
    if (id.isEmpty())
        return;
    m_isRetry = false;
    showLesson(id);
    if (m_own.isLoading) // The lesson to resume may be in that folder.
        return;
    m_lastLesson = id;
    m_lastFolder = m_own.directory;
    QSettings().setValue(kLastLessonSetting, m_lastLesson);
    QSettings().setValue(kLastFolderSetting, m_lastFolder);
}

void LessonsView::selectLesson(const QString &id)
{
    setCoding(false);
    m_lastLesson = id; // In case the list is not filled yet.
    m_list->open(id);
}

void LessonsView::showLesson(const QString &id, bool keepsFocusedAnswer)
{
    const auto lesson = m_list->lesson(id);
    m_session.cancel();
    if (m_review)
        m_review->leave();
    if (!lesson) {
        hideLesson();
        m_milestone->setItem(id);
        return m_milestone->show();
    }
    m_milestone->hide();
    if (lesson->isReview())
        return showReview(lesson);
    m_page->setLesson(lesson, progress(), keepsFocusedAnswer);
    m_page->setRunning(false);
    Results results = m_found.value(lesson->id);
    if (results.runs != m_page->runs()) // They belong to another repair or kill point than the one shown.
        results = {lesson->runs, {}};
    m_stage->setLesson(lesson);
    m_stage->setFindings(results.runs, results.findings);
    if (const Question *question = m_page->currentQuestion())
        m_stage->follow(*question);
    if (!results.findings.isEmpty()) {
        m_page->setFindings(results.findings);
        showPickedKill(*m_page, *m_stage);
        if (lesson->task()) // Otherwise the first run, the original failure, would be shown.
            m_stage->show(lesson->task()->id, {});
    }
    const Question *task = lesson->questions.size() == 1 ? lesson->task() : nullptr;
    showPuzzle(task && task->kind == Question::Kind::Break ? task : nullptr);
    m_isPreview = task && task->kind == Question::Kind::Mend && results.findings.isEmpty();
    if (m_isPreview)
        startPreview(*lesson, *task);
    if (results.findings.isEmpty() && m_page->wasGraded(progress())) { // Results are not saved, so run it for the feedback.
        m_isPreview = true;
        m_runs = m_page->runs();
        m_session.run(m_page->runsForFeedback());
    }
}

void LessonsView::hideLesson()
{
    m_stage->setWide(false);
    m_reading->hide();
    if (m_puzzle) {
        m_puzzle->hide();
        m_puzzle->leave();
    }
}

void LessonsView::showReview(const std::shared_ptr<const Lesson> &review)
{
    hideLesson();
    if (!m_review) {
        m_review = new ReviewPage(m_workerProgram, m_store);
        m_content->layout()->addWidget(m_review);
        connect(m_review, &ReviewPage::marked, this, &LessonsView::updateScores);
        connect(m_review, &ReviewPage::nextRequested, this, &LessonsView::openNext);
        connect(m_review, &ReviewPage::anotherRequested, this,
                [this] { openUnanswered(anotherReview(progress(), CourseList::idOf(m_list->currentItem()))); });
        connect(m_review, &ReviewPage::widened, m_columns->widget(0), &QWidget::setHidden);
    }
    m_review->setReview(review);
    m_review->show();
}

bool LessonsView::showsReview() const
{
    return m_review && !m_review->isHidden();
}

void LessonsView::openUnanswered(const QString &id)
{
    if (!progress().lessons.value(id).isEmpty()) // Otherwise it may have drafts.
        startOver(id);
    openItem(id);
}

void LessonsView::startOver(const QString &id)
{
    m_store.edit({[id](Progress &saved) { saved.startOver(id); }, {}, false});
    m_found.remove(id);
    updateScores();
}

CodingPanel &LessonsView::coding()
{
    if (m_coding)
        return *m_coding;
    m_coding = new CodingPanel(m_store);
    layout()->addWidget(m_coding);
    Q_EMIT codingCreated();
    connect(m_coding, &CodingPanel::failed, this, &LessonsView::failed);
    connect(m_coding, &CodingPanel::progressChanged, this, &LessonsView::updateScores);
    connect(m_coding, &CodingPanel::testingChanged, this, &LessonsView::startActionChanged);
    connect(m_coding, &CodingPanel::stageRequested, this, &LessonsView::showStage);
    connect(m_coding, &CodingPanel::courseRequested, this, [this] {
        setCoding(false);
        m_list->setFocus();
    });
    connect(m_coding, &CodingPanel::nextRequested, this, [this](const QString &stage) {
        setCoding(false);
        m_list->open(stage);
        openNext();
    });
    return *m_coding;
}

void LessonsView::showStage(const QString &id)
{
    QGuiApplication::inputMethod()->commit(); // While a written answer may still have the focus.
    m_list->open(id);
    CodingPanel &panel = coding();
    setCoding(true);
    panel.showStage(id);
    panel.setFocus();
}

void LessonsView::showOwnProgram()
{
    CodingPanel &panel = coding();
    setCoding(true);
    panel.showOwnProgram();
    panel.setFocus();
}

void LessonsView::setCoding(bool shows)
{
    if (!m_coding)
        return;
    // Hide first, so that the window never needs room for both.
    (shows ? static_cast<QWidget *>(m_columns) : m_coding)->hide();
    (shows ? static_cast<QWidget *>(m_coding) : m_columns)->show();
    Q_EMIT startActionChanged();
}

bool LessonsView::isCoding() const
{
    return m_columns->isHidden();
}

/// Whether the current item is m_page's lesson.
bool LessonsView::showsLesson() const
{
    return m_page->lesson() && m_milestone->isHidden() && !showsReview();
}

void LessonsView::openItem(const QString &id)
{
    m_list->open(id);
    enterItem();
}

/// Opens the editor if the current item is a coding stage. Merely selecting one does not, so that the arrow keys can pass it and
/// the coding page can return to the list.
bool LessonsView::enterStage()
{
    const CourseStage *stage = builtInCourse().stage(CourseList::idOf(m_list->currentItem()));
    if (stage)
        showStage(stage->id);
    return stage != nullptr;
}

void LessonsView::enterItem()
{
    if (enterStage())
        return;
    if (!m_milestone->isHidden())
        m_milestone->focusText();
    else if (showsReview())
        m_review->setFocus();
    else if (m_reading->isHidden())
        m_puzzle->setFocus();
    else
        m_page->focusText();
}

/// A repair starts with the failure that it has to fix. Once it is solved, it shows the solution under the same fault.
void LessonsView::startPreview(const Lesson &lesson, const Question &task)
{
    m_runs = {originalRun(*lesson.run(task.wanted.fact.run), task)};
    const auto solution = m_page->boxes().constFirst()->savedSolution();
    if (auto solved = solution ? runForAnswer(lesson, task, *solution) : std::nullopt) {
        solved->kind = LessonRun::Kind::Processes; // It has passed the search before.
        m_runs << *solved;
    }
    m_session.run(m_runs);
}

/// Replaces the lesson's text and runs with a break task, or restores them if `question` is null.
void LessonsView::showPuzzle(const Question *question)
{
    if (question && !m_puzzle)
        makePuzzle();
    m_reading->setVisible(!question);
    m_stage->setVisible(!m_page->lesson()->runs.isEmpty());
    if (question || m_stage->isHidden())
        m_stage->setWide(false); // Its button is the only way to bring the list back.
    if (m_puzzle)
        m_puzzle->setVisible(question);
    if (question)
        m_puzzle->open(m_page->sharedLesson(), *question, progress());
    else if (m_puzzle)
        m_puzzle->leave();
}

void LessonsView::makePuzzle()
{
    m_puzzle = new PuzzleView(m_workerProgram);
    m_content->layout()->addWidget(m_puzzle);
    connect(m_puzzle, &PuzzleView::worked, m_page, &LessonPage::worked);
    connect(m_puzzle, &PuzzleView::entered, m_page, &LessonPage::entered);
    connect(m_puzzle, &PuzzleView::replayRequested, this, &LessonsView::replayRequested);
    connect(m_puzzle, &PuzzleView::solved, this, [this](const Question &question, const AnswerRecord &record) {
        m_store.keepBest(*m_page->lesson(), question, record);
        updateScores();
    });
    connect(m_puzzle, &PuzzleView::nextRequested, this, [this] {
        if (m_page->lesson()->questions.size() == 1)
            return openNext();
        reloadLesson();
        m_page->focusText();
    });
}

void LessonsView::reloadLesson()
{
    if (showsLesson())
        showLesson(m_page->lesson()->id);
}

void LessonsView::takeExternalChanges(const Progress &before)
{
    const auto hasChanged = [&](const QString &id) { return before.ofLesson(id) != progress().ofLesson(id); };
    m_found.removeIf([&](const QHash<QString, Results>::iterator &it) { return hasChanged(it.key()); });
    updateScores();
    if (m_coding && before.handlers != progress().handlers)
        m_coding->showProgress();
    if (showsLesson() && hasChanged(m_page->lesson()->id))
        showLesson(m_page->lesson()->id, true);
}

void LessonsView::start()
{
    if (isCoding())
        m_coding->test();
    else if (!m_milestone->isHidden())
        m_milestone->primaryButton()->click();
    else if (showsReview())
        m_review->primaryButton()->click();
    else if (m_reading->isHidden())
        m_puzzle->continueButton()->click();
    else
        m_page->startAction()->trigger();
}

PageView::StartAction LessonsView::startAction() const
{
    return !isCoding() ? StartAction::OnPage : m_coding->isTesting() ? StartAction::Stop : StartAction::Test;
}

void LessonsView::step(int by)
{
    if (!isCoding())
        press(m_list, by > 0 ? Qt::Key_Down : Qt::Key_Up);
    else if (by > 0)
        m_coding->step();
}

/// The run of the lesson or its puzzle. That of a student's program cannot be saved.
FigureContent LessonsView::figureContent() const
{
    FigureContent picture;
    picture.commit = m_stage->shownCommit();
    if (m_stage->isVisibleTo(this) && picture.commit.analysis)
        return picture;
    for (const QWidget *area :
         std::initializer_list<const QWidget *>{m_stage, m_puzzle, m_review ? m_review->player() : nullptr}) {
        if (area && area->isVisibleTo(this))
            return figureContentOf(*area->findChild<TimelineView *>());
    }
    return {};
}

bool LessonsView::asksFirst()
{
    return !isCoding() && showsLesson() && m_page->asksFirst();
}

void LessonsView::openNext()
{
    if (m_isRetry)
        return openItem(kCourseSummaryId.toString());
    m_list->openNext();
    enterItem();
}

void LessonsView::takeFindings(const Findings &findings, const std::optional<Error> &error)
{
    m_page->setRunning(false);
    if (error)
        return Q_EMIT failed(*error);
    if (m_isPreview && !m_page->lesson()->task()) {
        if (m_runs != m_page->runs()) // Another kill point has been picked since.
            return;
        return showFindings(findings);
    }
    if (m_isPreview) {
        m_page->setOriginal(findings);
        m_stage->setFindings(m_runs, findings);
        return m_stage->show(m_runs.constLast().id, {});
    }
    const QString id = m_page->lesson()->id;
    for (const QuestionBox *box : m_page->boxes()) {
        const Question &question = box->question();
        const QString answer = box->answer();
        const auto found = foundFor(question, findings);
        if (question.isTask()) {
            if (found)
                m_store.addActivity(id, question.id, {.attempts = 1});
            if (found && isRight(question, answer, *found))
                m_store.keepBest(*m_page->lesson(), question,
                                 {answer, *found, true, box->hintsSeen(), QDateTime::currentDateTimeUtc()});
            continue;
        }
        if (question.isGraded() ? found.has_value() : !answer.isEmpty()) {
            const AnswerRecord record{answer, found.value_or(QString()), found && isRight(question, answer, *found),
                                      box->hintsSeen(), QDateTime::currentDateTimeUtc()};
            m_store.note(id, question.id, record);
        }
    }
    showFindings(findings);
    for (QuestionBox *box : m_page->boxes()) {
        if (box->showContradiction()) {
            m_page->scrollToFeedback(*box);
            break;
        }
    }
    updateScores();
    m_page->tellResults(m_score->text());
}

void LessonsView::showFindings(const Findings &findings)
{
    m_found[m_page->lesson()->id] = {m_runs, findings};
    m_page->setFindings(findings);
    m_stage->setFindings(m_runs, findings);
    showPickedKill(*m_page, *m_stage);
}

void LessonsView::forgetProgress()
{
    m_store.edit({[](Progress &saved) { saved = {}; }, {}, true});
    m_found.clear();
    if (m_coding)
        m_coding->showProgress();
    updateScores();
    reloadLesson();
}

void LessonsView::restoreAnswers(const Progress &answers)
{
    const Progress before = progress();
    m_store.edit({[answers](Progress &saved) { mergeProgress(saved, answers); }, {}, false});
    takeExternalChanges(before);
}

bool LessonsView::event(QEvent *event)
{
    if (event->type() == QEvent::WindowActivate || event->type() == QEvent::Show)
        m_store.refresh();
    return PageView::event(event);
}

void LessonsView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        updateZoom();
    QWidget::changeEvent(event);
}

void LessonsView::resizeEvent(QResizeEvent *event)
{
    PageView::resizeEvent(event);
    updateZoom();
}

/// The text to read is larger than the rest of the page, where there is room.
void LessonsView::updateZoom()
{
    const QSizeF lines = QSizeF(size()) / fontMetrics().height();
    const qreal room = std::min(lines.width() / kUnzoomedLines.width(), lines.height() / kUnzoomedLines.height());
    m_zoom = std::clamp(std::floor(room * 10) / 10, 1.0, kMaxZoom);
    m_page->setFont(m_zoom > 1 ? scaledFont(font(), m_zoom) : QFont());
    m_milestone->setFont(m_zoom > 1 ? scaledFont(font(), m_zoom) : QFont());
}

/// The enlarged font must not keep the window from shrinking.
QSize LessonsView::minimumSizeHint() const
{
    return PageView::minimumSizeHint() / (isCoding() ? 1 : m_zoom);
}

void LessonsView::retranslate()
{
    m_columns->setAccessibleName(tr("Lessons"));
    m_reading->setAccessibleName(tr("Lessons"));
    m_list->setAccessibleName(tr("Lessons"));
    m_list->setWhatsThis(tr("The lessons, with the number of questions you answered correctly first time."));
    m_handIn.retranslate();
    updateScores();
}

} // namespace retrylab

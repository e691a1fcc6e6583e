#include "lessonspage/lessonsview.h"

#include "i18n/language.h"
#include "lessons/score.h"
#include "lessons/tasks.h"
#include "lessonspage/lessonpage.h"
#include "lessonspage/lessonstage.h"
#include "lessonspage/questionbox.h"
#include "lessonspage/skillmap.h"
#include "widgets/quietview.h"
#include "widgets/theme.h"

#include <QDir>
#include <QEvent>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStyle>
#include <QTextLayout>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {
constexpr int kIdRole = Qt::UserRole;
constexpr int kGroupRole = Qt::UserRole + 1;
constexpr int kIndent = 10; ///< Room for a group's arrow. Lessons are indented twice as far.
const QString kNameSetting = QStringLiteral("learner");
const QString kLastLessonSetting = QStringLiteral("lastLesson"), kLastFolderSetting = QStringLiteral("lastLessonFolder");

/// Matches the style's layout, in which a line with a fallback font is taller.
int wrappedHeight(const QString &text, const QFont &font, int width)
{
    QTextLayout layout(text, font);
    QTextOption wraps;
    wraps.setWrapMode(QTextOption::WordWrap);
    layout.setTextOption(wraps);
    qreal height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        height += line.height();
    }
    layout.endLayout();
    return int(std::ceil(height));
}
}

LessonsView::LessonsView(const QString &workerProgram, const QString &progressFile, QWidget *parent)
    : PageView(parent), m_store(progressFile), m_skills(new SkillMap), m_score(new QLabel), m_name(new QLineEdit),
      m_handIn(new QPushButton), m_list(new QuietView<QTreeWidget>), m_page(new LessonPage), m_stage(new LessonStage),
      m_columns(new QSplitter(Qt::Horizontal)), m_session(workerProgram)
{
    m_list->setObjectName(QStringLiteral("lessons"));
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setIndentation(kIndent);
    m_list->setExpandsOnDoubleClick(false); // A single click expands a group.
    m_list->setWordWrap(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    m_score->setObjectName(QStringLiteral("score"));
    m_score->setWordWrap(true);
    m_name->setObjectName(QStringLiteral("learner"));
    m_name->setMaxLength(100);
    m_name->setText(QSettings().value(kNameSetting).toString());
    m_handIn->setObjectName(QStringLiteral("handIn"));
    auto *left = new QWidget;
    auto *leftLayout = new QVBoxLayout(left);
    leftLayout->setContentsMargins(0, 0, 0, 0);
    leftLayout->setSpacing(4);
    leftLayout->addWidget(m_list, 1);
    leftLayout->addWidget(m_skills);
    leftLayout->addWidget(m_score);
    leftLayout->addWidget(m_name);
    leftLayout->addWidget(m_handIn);
    m_columns->addWidget(left);
    m_columns->addWidget(m_page);
    m_columns->addWidget(m_stage);
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(1, 1);
    m_columns->setStretchFactor(2, 1);
    m_columns->setSizes({240, 540, 570});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 4, 6, 2);
    layout->addWidget(m_columns);

    connect(m_list->header(), &QHeaderView::sectionResized, this, [this](int section, int, int width) {
        if (section == 0)
            fitRows(width); // The header still reports the old width.
    });
    connect(m_list, &QTreeWidget::currentItemChanged, this, &LessonsView::openLesson);
    connect(m_list, &QTreeWidget::itemClicked, this, [this](QTreeWidgetItem *item) {
        if (item->childCount() > 0 && std::exchange(m_justOpened, nullptr) != item)
            item->setExpanded(!item->isExpanded());
    });
    connect(m_list, &QTreeWidget::expanded, this, [this](const QModelIndex &index) {
        // Queued, because the list updates its scroll range later. It may have been refilled by then.
        const auto reveal = [this, group = QPersistentModelIndex(index)] {
            if (!group.isValid())
                return;
            m_list->scrollTo(m_list->model()->index(m_list->model()->rowCount(group) - 1, 0, group));
            m_list->scrollTo(group);
        };
        QMetaObject::invokeMethod(this, reveal, Qt::QueuedConnection);
    });
    connect(m_page, &LessonPage::runRequested, this, [this] {
        m_page->confirmRun(progress(), [this] {
            m_runs = m_page->runs();
            m_page->setRunning(true, 0, int(m_runs.size()));
            m_session.run(m_runs);
        });
    });
    connect(m_page, &LessonPage::entered, this, [this](const Question &question, const AnswerDraft &draft) {
        const QString id = m_page->lesson()->id;
        m_store.edit(
            {[id, question, draft](Progress &saved) { saved.enter(id, question, draft); }, id + u'/' + question.id, false});
    });
    connect(m_page, &LessonPage::cancelRequested, this, [this] {
        m_session.cancel();
        m_page->setRunning(false);
    });
    connect(m_page, &LessonPage::shown, m_stage, qOverload<const QString &, const QString &>(&LessonStage::show));
    connect(m_page, &LessonPage::labWanted, this,
            [this](const QString &question) { Q_EMIT taskWanted(m_lessons.value(m_page->lesson()->id), question); });
    connect(m_page, &LessonPage::nextRequested, this, &LessonsView::openNext);
    connect(m_page, &LessonPage::startOverRequested, this, [this] {
        m_store.edit({[id = m_page->lesson()->id](Progress &saved) { saved.startOver(id); }, {}, false});
        m_found.remove(m_page->lesson()->id);
        updateScores();
        reloadLesson();
    });
    connect(m_stage, &LessonStage::labRequested, this, &LessonsView::replayRequested);
    connect(m_stage, &LessonStage::widened, this, [this, left, before = QList<int>()](bool isWide) mutable {
        if (isWide)
            before = m_columns->sizes();
        left->setVisible(!isWide);
        m_columns->refresh();
        const int text = before[1]; // Keep this width, so the text does not reflow.
        m_columns->setSizes(isWide ? QList<int>{0, text, m_columns->width() - m_columns->handleWidth() - text} : before);
    });
    connect(m_skills, &SkillMap::lessonWanted, this, &LessonsView::openById);
    connect(m_handIn, &QPushButton::clicked, this, &LessonsView::handIn);
    connect(m_name, &QLineEdit::textEdited, this, [this] { QSettings().setValue(kNameSetting, m_name->text()); });
    connect(&m_session, &LessonSession::failed, this, &LessonsView::failed);
    connect(&m_session, &LessonSession::wrote, this, [this](const QString &path) {
        QStringList unfinished;
        for (const Lesson &lesson : allLessons()) {
            const auto isOnlyDraft = [&](const Question &question) {
                return !progress().drafts.value(lesson.id).value(question.id).text.isEmpty() &&
                       !progress().firstAnswers(lesson.id).contains(question.id);
            };
            if (std::ranges::any_of(lesson.questions, isOnlyDraft))
                unfinished << lesson.proseIn(Language::current()).title;
        }
        Q_EMIT handedIn(path, unfinished);
    });
    connect(&m_session, &LessonSession::progressed, this, [this](int done, int total) { m_page->setRunning(true, done, total); });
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

void LessonsView::takeShelf(const QString &directory, const LessonShelf &shelf)
{
    Shelf &into = directory == builtInLessons() ? m_builtIn : m_own;
    if (into.directory != directory)
        return; // Another folder has been chosen since.
    if (&into == &m_own && directory != m_lastFolder && !shelf.lessons.isEmpty())
        m_lastLesson = shelf.lessons.constFirst().id;
    into = {directory, shelf, false};
    fillList();
    if (!shelf.errors.isEmpty())
        Q_EMIT failed(shelf.errors.constFirst());
}

void LessonsView::setOwnLessons(const QString &directory)
{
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

LessonsView::Group LessonsView::groupOf(const Lesson &lesson)
{
    if (const Question *task = lesson.task())
        return task->kind == Question::Kind::Break ? Group::Break : Group::Mend;
    return lesson.level > 0 ? Group::Exercises : Group::Lessons;
}

void LessonsView::addGroup(const Shelf &from, Group wanted)
{
    const LessonShelf &shelf = from.content;
    auto *group = new QTreeWidgetItem(m_list);
    group->setData(0, kGroupRole, int(&from == &m_own ? 0 : 4) + int(wanted));
    group->setFlags(Qt::ItemIsEnabled);
    group->setFirstColumnSpanned(true);
    QFont bold = m_list->font();
    bold.setBold(true);
    group->setFont(0, bold);
    for (const Lesson &lesson : shelf.lessons) {
        if (groupOf(lesson) != wanted)
            continue;
        auto *item = new QTreeWidgetItem(group);
        item->setData(0, kIdRole, lesson.id);
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignTop);
    }
    for (const Error &error : wanted == Group::Lessons ? shelf.errors : QList<Error>()) {
        auto *item = new QTreeWidgetItem(group, {QStringLiteral("⚠ ") + error.text()});
        item->setFlags(Qt::ItemIsEnabled);
        item->setFirstColumnSpanned(true);
        item->setToolTip(0, error.text());
    }
    group->setExpanded(&from == &m_own || wanted == Group::Lessons); // Collapsing the rest keeps all groups visible.
    if (group->childCount() == 0)
        delete group;
}

void LessonsView::fillList()
{
    {
        const QSignalBlocker quiet(m_list);
        m_list->clear();
        for (const Shelf *shelf : {&m_own, &m_builtIn}) {
            for (Group group : {Group::Lessons, Group::Exercises, Group::Break, Group::Mend})
                addGroup(*shelf, group);
        }
    }
    m_lessons.clear();
    for (const Lesson &lesson : allLessons())
        m_lessons.insert(lesson.id, std::make_shared<const Lesson>(lesson));
    updateScores();
    openById(m_lastLesson);
}

/// Opens the first lesson if the ID is unknown.
void LessonsView::openById(const QString &wanted)
{
    QTreeWidgetItem *chosen = nullptr;
    for (QTreeWidgetItemIterator it(m_list); *it; ++it) {
        const QString id = (*it)->data(0, kIdRole).toString();
        if (!id.isEmpty() && (!chosen || id == wanted))
            chosen = *it;
    }
    m_list->setCurrentItem(chosen);
}

/// Also updates the titles in the list to the current language.
void LessonsView::updateScores()
{
    const QString own = QDir(m_own.directory).dirName();
    const QStringList groups{own,
                             tr("%1: exercises").arg(own),
                             tr("%1: break it").arg(own),
                             tr("%1: repair it").arg(own),
                             tr("Lessons"),
                             tr("Exercises"),
                             tr("Break it"),
                             tr("Repair it")};
    for (QTreeWidgetItemIterator it(m_list); *it; ++it) {
        if (const QVariant group = (*it)->data(0, kGroupRole); group.isValid())
            (*it)->setText(0, groups[group.toInt()]);
        const auto lesson = m_lessons.value((*it)->data(0, kIdRole).toString());
        if (!lesson)
            continue;
        QString title = lesson->proseIn(Language::current()).title;
        (*it)->setToolTip(0, title);
        if (lesson->level > 0)
            title.prepend(QString(lesson->level, u'●') + u' ');
        (*it)->setText(0, title);
        showScoreOf(**it, *lesson);
    }
    fitRows(m_list->header()->sectionSize(0));
    const QList<Lesson> lessons = allLessons();
    m_skills->show(lessons, progress());
    m_score->setText(totalScore(lessons, handInOf(lessons, progress(), {}, {}).progress).text());
}

/// For a task, shows the best solution so far.
void LessonsView::showScoreOf(QTreeWidgetItem &item, const Lesson &lesson)
{
    const Colors &c = colorsOf(palette());
    if (const Question *task = lesson.task()) {
        const auto records = progress().lessons.value(lesson.id);
        const auto effort = records.contains(task->id) ? effortOf(lesson, *task, records[task->id]) : std::nullopt;
        item.setText(1, effort ? QStringLiteral("✓ %1").arg(*effort) : QString());
        item.setForeground(1, effort.value_or(0) <= task->task.fewest ? c.good : c.warn);
        item.setToolTip(1, effort ? effortText(*task, *effort) : QString());
        return;
    }
    const int right = progress().right(lesson), graded = lesson.gradedQuestions();
    const bool isAgain = progress().first.contains(lesson.id);
    item.setText(1, progress().answered(lesson) > 0
                        ? QStringLiteral("%1/%2").arg(right).arg(graded) + (isAgain ? QStringLiteral(" ↻") : QString())
                        : QString());
    item.setForeground(1, right == graded ? c.good : c.warn);
    item.setToolTip(1, isAgain ? tr("correct after viewing the solution") : tr("correct first time"));
}

/// QTreeWidget wraps text but does not adjust the row heights.
void LessonsView::fitRows(int width)
{
    const int margins = 2 * (m_list->style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, m_list) + 1);
    const int room = width - 2 * kIndent - margins;
    int longest = 0; // The width of the longest word.
    for (QTreeWidgetItemIterator it(m_list); *it; ++it) {
        (*it)->setSizeHint(0, {0, wrappedHeight((*it)->text(0), m_list->font(), room) + 6});
        const bool isLesson = (*it)->data(0, kIdRole).isValid();
        for (const QString &word : isLesson ? (*it)->text(0).split(u' ') : QStringList())
            longest = std::max(longest, m_list->fontMetrics().horizontalAdvance(word));
    }
    const int score = m_list->fontMetrics().horizontalAdvance(QStringLiteral("0/0 ")) + margins;
    m_list->setMinimumWidth(longest + 2 * kIndent + margins + score + m_list->verticalScrollBar()->sizeHint().width() +
                            2 * m_list->frameWidth());
}

void LessonsView::openLesson(QTreeWidgetItem *item)
{
    m_justOpened = item && item->childCount() > 0 && !item->isExpanded() ? item : nullptr;
    if (m_justOpened)
        item->setExpanded(true); // Lets the arrow keys continue into the group.
    const QString id = item ? item->data(0, kIdRole).toString() : QString();
    if (id.isEmpty())
        return;
    showLesson(id);
    if (m_own.isLoading) // The lesson to resume may be in that folder.
        return;
    m_lastLesson = id;
    m_lastFolder = m_own.directory;
    QSettings().setValue(kLastLessonSetting, m_lastLesson);
    QSettings().setValue(kLastFolderSetting, m_lastFolder);
}

void LessonsView::showLesson(const QString &id)
{
    const auto lesson = m_lessons.value(id);
    if (!lesson)
        return;
    m_session.cancel();
    m_page->setLesson(lesson, progress());
    m_page->setRunning(false);
    Results results = m_found.value(lesson->id);
    if (results.runs != m_page->runs()) // They belong to another repair or kill point than the one shown.
        results = {lesson->runs, {}};
    m_stage->setFindings(results.runs, results.findings);
    if (!results.findings.isEmpty())
        m_page->setFindings(results.findings);
}

void LessonsView::reloadLesson()
{
    if (m_page->lesson())
        showLesson(m_page->lesson()->id);
}

void LessonsView::takeExternalChanges(const Progress &before)
{
    const auto hasChanged = [&](const QString &id) { return before.ofLesson(id) != progress().ofLesson(id); };
    m_found.removeIf([&](const QHash<QString, Results>::iterator &it) { return hasChanged(it.key()); });
    updateScores();
    if (m_page->lesson() && hasChanged(m_page->lesson()->id))
        reloadLesson();
}

QAbstractButton *LessonsView::startButton() const
{
    return m_page->startButton();
}

void LessonsView::step(int by)
{
    press(m_list, by > 0 ? Qt::Key_Down : Qt::Key_Up);
}

bool LessonsView::asksFirst()
{
    return m_page->asksFirst();
}

void LessonsView::openNext()
{
    for (QTreeWidgetItemIterator it(m_list->currentItem()); *++it;) { // Includes collapsed groups.
        if (!(*it)->data(0, kIdRole).toString().isEmpty())
            return m_list->setCurrentItem(*it);
    }
}

void LessonsView::takeFindings(const Findings &findings, const std::optional<Error> &error)
{
    m_page->setRunning(false);
    if (error)
        return Q_EMIT failed(*error);
    const QString id = m_page->lesson()->id;
    for (const QuestionBox *box : m_page->boxes()) {
        const Question &question = box->question();
        const QString answer = box->answer();
        const auto found = foundFor(question, findings);
        if (question.isTask()) {
            if (found && isRight(question, answer, *found))
                keepBest(*m_page->lesson(), question, {answer, *found, true, box->hintsSeen(), QDateTime::currentDateTimeUtc()});
            continue;
        }
        if (question.isGraded() ? found.has_value() : !answer.isEmpty()) {
            const AnswerRecord record{answer, found.value_or(QString()), found && isRight(question, answer, *found),
                                      box->hintsSeen(), QDateTime::currentDateTimeUtc()};
            m_store.edit({[id, name = question.id, record](Progress &saved) { saved.note(id, name, record); }, {}, false});
        }
    }
    m_found[id] = {m_runs, findings};
    m_page->setFindings(findings);
    m_stage->setFindings(m_runs, findings);
    for (QuestionBox *box : m_page->boxes()) {
        if (box->showContradiction())
            break;
    }
    updateScores();
    m_page->tellResults(m_score->text());
}

void LessonsView::keepBest(const Lesson &lesson, const Question &question, const AnswerRecord &record)
{
    const auto keep = [lesson, question, record](Progress &saved) {
        if (isBetter(lesson, question, record, saved.lessons.value(lesson.id).value(question.id)))
            saved.improve(lesson.id, question.id, record);
    };
    m_store.edit({keep, {}, false});
}

void LessonsView::takeSolved(const QString &lesson, const QString &question, const AnswerRecord &record)
{
    const auto found = m_lessons.value(lesson);
    const Question *task = found ? found->task() : nullptr;
    if (!task || task->id != question)
        return;
    keepBest(*found, *task, record);
    updateScores();
    if (m_page->lesson() && m_page->lesson()->id == lesson)
        reloadLesson();
}

void LessonsView::forgetProgress()
{
    m_store.edit({[](Progress &saved) { saved = {}; }, {}, true});
    m_found.clear();
    updateScores();
    reloadLesson();
}

void LessonsView::handIn()
{
    const QStringList filters{tr("PDF (*.pdf)"), tr("HTML (*.html)"), tr("Markdown (*.md)")}; // In the order of ReportFormat.
    QString chosen = filters.constFirst();
    QString name = QStringLiteral("retry-lab ") + m_name->text().left(40); // A whole class saves into one folder.
    name.removeIf([](QChar c) { return !c.isLetterOrNumber() && c != u' ' && c != u'-'; });
    const QString path = QFileDialog::getSaveFileName(this, tr("Hand in"),
                                                      QDir::home().filePath(name.simplified() + QStringLiteral(".pdf")),
                                                      filters.join(QStringLiteral(";;")), &chosen);
    if (!path.isEmpty())
        writeReport(path, ReportFormat(std::max(qsizetype(0), filters.indexOf(chosen))));
}

void LessonsView::writeReport(const QString &path, ReportFormat chosen)
{
    m_store.refresh([this, path, format = reportFormatOf(path).value_or(chosen)] {
        const QList<Lesson> lessons = allLessons();
        const HandIn answers = handInOf(lessons, progress(), m_name->text().trimmed(), QDateTime::currentDateTime());
        m_session.write(path, format, reportFile(lessons, answers, format));
    });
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
    QWidget::changeEvent(event);
}

void LessonsView::retranslate()
{
    m_columns->setAccessibleName(tr("Lessons"));
    m_list->setAccessibleName(tr("Lessons"));
    m_list->setWhatsThis(tr("The lessons, with the number of questions you answered correctly first time."));
    m_name->setPlaceholderText(tr("Your name (optional)"));
    m_name->setAccessibleName(tr("Name"));
    m_name->setToolTip(tr("Appears on your hand-in"));
    m_handIn->setText(tr("Hand in…"));
    m_handIn->setToolTip(tr("Save your predictions, the actual results and your score as PDF, HTML or Markdown"));
    updateScores();
}

} // namespace retrylab

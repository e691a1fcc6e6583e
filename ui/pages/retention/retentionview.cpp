#include "pages/retention/retentionview.h"

#include "export/sheet/labsheets.h"
#include "pages/retention/retentionband.h"
#include "pages/retention/retentioncolumn.h"
#include "simulation/search/retentionruns.h"
#include "support/i18n/duration.h"
#include "views/explanation/headlinebar.h"
#include "views/run/runfigure.h"
#include "widgets/card.h"
#include "widgets/pagecolumns.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

RetentionView::RetentionView(const QString &workerProgram)
    : m_column(new RetentionColumn(Qt::Vertical)), m_headline(new HeadlineBar), m_band(new RetentionBand),
      m_left(new FieldColumn(m_column)), m_right(makeWhiteColumn(new QWidget)), m_testedTitle(new SectionTitle),
      m_tested(new QLabel), m_testedNote(new NoteLabel), m_replay(new LinkButton("replayRetention")),
      m_lesson(new LinkButton("retentionLesson")), m_addToLecture(new QToolButton(this)),
      m_runner(workerProgram, [this](const Error &error) { finish(error); })
{
    m_headline->setInColumn(true);
    m_tested->setObjectName(u"testedRetries"_s);
    m_tested->setWordWrap(true);
    m_testedNote->setWordWrap(true);
    m_addToLecture->setObjectName(u"addRetry"_s);
    m_addToLecture->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    m_addToLecture->hide();
    m_viewer.timelineView()->setProperty(kFramelessProperty, true);
    m_viewer.tables()->setProperty(kFramelessProperty, true);
    createLayout();

    connect(m_column, &RetentionColumn::edited, this, &RetentionView::start);
    connect(m_band, &RetentionBand::settingsPicked, this, &RetentionView::request);
    connect(m_headline, &HeadlineBar::nextStepWanted, this, [this] {
        RetentionSettings covering = m_wanted;
        covering.periods.keepSeconds = covering.coveringSeconds();
        request(covering);
    });
    connect(m_replay, &QToolButton::clicked, this, [this] {
        Q_EMIT replayRequested(retentionExperiment({}, m_result.settings.periods, m_result.settings.retrySeconds));
    });
    connect(m_lesson, &QToolButton::clicked, this, [this] { Q_EMIT lessonRequested(u"12-retention"_s); });
    connect(m_addToLecture, &QToolButton::clicked, this, &PageView::addToLectureRequested);
    showResult();
    run();
}

void RetentionView::createLayout()
{
    auto *middle = new QWidget;
    middle->setBackgroundRole(QPalette::Base);
    middle->setAutoFillBackground(true);
    QVBoxLayout *picture = makePageLayout(*middle);
    picture->addWidget(m_headline);
    picture->addWidget(m_band);
    picture->addWidget(m_viewer.timelineView(), 1);
    auto *footer = new QHBoxLayout;
    footer->addWidget(m_viewer.slider(), 1);
    footer->addWidget(m_replay);
    picture->addLayout(footer);

    QVBoxLayout *evidence = makePageLayout(*m_right->widget());
    evidence->addWidget(m_viewer.tables(), 1);
    for (QWidget *part : std::initializer_list<QWidget *>{m_testedTitle, m_tested, m_testedNote, m_lesson})
        evidence->addWidget(part);
    evidence->addSpacing(kPageSpacing);

    auto *columns = new QHBoxLayout(this);
    columns->setContentsMargins({});
    columns->setSpacing(0);
    columns->addWidget(m_left);
    columns->addWidget(new ColumnLine);
    columns->addWidget(middle, 1);
    columns->addWidget(new ColumnLine);
    columns->addWidget(m_right);
}

QByteArray RetentionView::saveSettings() const
{
    const QJsonObject json{{u"retrySeconds"_s, m_wanted.retrySeconds},
                           {u"windowSeconds"_s, m_wanted.periods.windowSeconds},
                           {u"keepSeconds"_s, m_wanted.periods.keepSeconds},
                           {u"rejectsOld"_s, m_wanted.periods.policy == Retention::Policy::Refuse}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

void RetentionView::restoreSettings(const QByteArray &saved)
{
    const QJsonObject json = QJsonDocument::fromJson(saved).object();
    RetentionSettings settings = m_wanted;
    const auto restore = [&json](QStringView key, qint64 &seconds) {
        if (const qint64 value = json[key].toInteger(); value >= 1 && value <= Retention::longestSeconds)
            seconds = value;
    };
    restore(u"retrySeconds", settings.retrySeconds);
    restore(u"windowSeconds", settings.periods.windowSeconds);
    restore(u"keepSeconds", settings.periods.keepSeconds);
    if (const QJsonValue rejects = json[u"rejectsOld"]; rejects.isBool())
        settings.periods.policy = rejects.toBool() ? Retention::Policy::Refuse : Retention::Policy::TakeAsNew;
    if (settings == m_wanted)
        return;
    m_result = {settings};
    showResult();
    start();
}

/// Runs the settings in the fields, and drops the runs of any others.
void RetentionView::start()
{
    if (const auto settings = m_column->settings()) {
        m_wanted = *settings;
        m_band->setWanted(m_wanted);
        run();
    } else {
        m_runner.stop();
        m_isRunning = false;
    }
    showHeadline();
}

/// Runs that are under way finish first, or nothing would change during a fast drag.
void RetentionView::request(const RetentionSettings &settings)
{
    m_wanted = settings;
    m_band->setWanted(m_wanted);
    if (!m_isRunning)
        run();
}

void RetentionView::run()
{
    m_isRunning = true;
    m_runner.start([this, settings = m_wanted](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        return runRetries(settings, folder, pool, [this, context](const Result<RetentionResult> &result) {
            context.post([this, result] { finish(result); });
        });
    });
}

void RetentionView::finish(const Result<RetentionResult> &result)
{
    m_isRunning = false;
    m_result = result ? *result : RetentionResult{m_wanted};
    m_error = result ? std::nullopt : std::optional(result.error());
    if (m_result.settings != m_wanted)
        run();
    showResult();
    if (m_error)
        Q_EMIT failed(*m_error);
}

void RetentionView::showResult()
{
    const RetentionSettings &settings = m_result.settings;
    if (m_result.outcomes.isEmpty())
        m_result.run.experiment = retentionExperiment({}, settings.periods, settings.retrySeconds);
    m_column->setSettings(settings);
    m_band->showResult(settings, m_result.outcomes);
    m_viewer.showRecording(m_result.run);
    retranslate();
}

bool RetentionView::hasVerdict() const
{
    return m_column->settings() == m_result.settings && !m_result.outcomes.isEmpty();
}

void RetentionView::showHeadline()
{
    const RetentionSettings &settings = m_result.settings;
    if (const auto text = m_column->invalidText())
        m_headline->showHeadline({Headline::Kind::Ask, tr("“%1” is not a valid duration.").arg(text->left(20)),
                                  tr("Examples: 90s, 15m, 1h, 7d (maximum 100 years).")});
    else if (hasVerdict())
        m_headline->showHeadline(retentionHeadline(m_result));
    else if (m_column->settings() == settings && m_error)
        m_headline->showHeadline(headlineOfProblem(*m_error));
    else
        m_headline->showHeadline({Headline::Kind::Progress, tr("Running the retries…"), {}});
    const bool canCover = !settings.periods.coversAllRetries() && settings.coveringSeconds() <= Retention::longestSeconds;
    const QString cover = tr("Keep records for %1").arg(durationText(settings.coveringSeconds() * 1000));
    m_headline->setNextStep(hasVerdict() && canCover ? cover : QString(),
                            tr("A record expires the moment it reaches its limit, so it must outlast the retry window"));
    m_replay->setEnabled(hasVerdict());
    m_addToLecture->setEnabled(hasVerdict());
    Q_EMIT presentedSlideChanged();
}

std::optional<SavedRun> RetentionView::presentedSlide() const
{
    const Headline &state = m_headline->headline();
    return hasVerdict() ? SavedRun{m_result.run} : SavedRun{.recording = {}, .words = state.detail, .name = state.text};
}

QWidget *RetentionView::makeSlideSettings()
{
    auto *row = new RetentionColumn(Qt::Horizontal);
    row->setSettings(m_wanted);
    connect(row, &RetentionColumn::edited, this, [this, row] {
        if (const auto settings = row->settings()) {
            m_column->setSettings(*settings);
            start();
        }
    });
    return row;
}

QWidget *RetentionView::tools() const
{
    return m_addToLecture;
}

FigureContent RetentionView::figureContent() const
{
    FigureContent content = figureContentOf(*m_viewer.timelineView());
    if (content.run) {
        content.run = m_result.run; // The trace does not know its file.
        content.title = content.position == kNoPosition ? retentionHeadline(m_result).text : content.title;
    }
    content.retention = m_result.settings.periods;
    content.retryAtSeconds = m_result.settings.retrySeconds;
    for (auto it = m_result.outcomes.cbegin(); it != m_result.outcomes.cend(); ++it) {
        content.outcomes.insert(int(content.cases.size()), *it);
        content.cases.append({u"at-%1s"_s.arg(it.key()), retentionExperiment({}, m_result.settings.periods, it.key())});
    }
    return content;
}

QList<std::pair<QString, Sheet>> RetentionView::sheets() const
{
    const FigureContent content = figureContent();
    if (content.cases.isEmpty())
        return {};
    return {{tr("Retries"), casesSheet(u"retention"_s, content.cases, content.outcomes, {})}};
}

void RetentionView::retranslate()
{
    QStringList tested;
    for (auto it = m_result.outcomes.cbegin(); it != m_result.outcomes.cend(); ++it)
        tested << testedRetryText(it.key(), *it);
    m_tested->setText(tested.join(u'\n'));
    m_testedTitle->setText(tr("Tested retries"));
    m_testedNote->setText(tr("Each is a separate run. The result can change only when the record expires, so these runs "
                             "stand for every allowed retry."));
    m_replay->setText(tr("Step through it"));
    m_replay->setToolTip(tr("Open the experiment in the Lab, paused before the first step"));
    m_lesson->setText(tr("Open the lesson"));
    m_lesson->setToolTip(tr("Open the lesson on retention periods"));
    m_addToLecture->setText(tr("Add to lecture"));
    m_addToLecture->setToolTip(tr("Add this run to the open lecture, or start a new lecture with it"));
    showHeadline();
}

void RetentionView::fitColumns()
{
    constexpr int leftPercent = 17, rightPercent = 28, usualRightLines = 21, leastRightLines = 14;
    const int em = fontMetrics().height(), whole = window()->width();
    m_left->setFixedWidth(std::max(m_left->minimumSizeHint().width(), whole * leftPercent / 100));
    const int room = whole - m_left->width() - (RetentionBand::minimumEms + 2) * em;
    const int wanted = std::max(usualRightLines * em, whole * rightPercent / 100);
    m_right->setFixedWidth(std::max(leastRightLines * em, std::min(wanted, room)));
}

bool RetentionView::event(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fitColumns();
    return PageView::event(event);
}

} // namespace retrylab

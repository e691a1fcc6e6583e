#include "pages/retention/retentionview.h"

#include "export/sheet/labsheets.h"
#include "pages/retention/retentionband.h"
#include "support/i18n/duration.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/run/runfigure.h"
#include "widgets/card.h"
#include "widgets/plaincombo.h"
#include "widgets/screenreader.h"
#include "widgets/settingsrow.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <utility>

namespace retrylab {

RetentionView::RetentionView(const QString &workerProgram, QWidget *parent)
    : PageView(parent), m_session(workerProgram), m_row(new SettingsRow), m_policy(new PlainCombo), m_replay(new QPushButton),
      m_problem(new QLabel), m_band(new RetentionBand), m_headline(new HeadlineBar),
      m_why(new WhyPanel)
{
    m_keep = addPeriod("keepPeriod", m_retention.keepSeconds);
    m_window = addPeriod("retryWindow", m_retention.windowSeconds);
    m_policy->addItem(QString());
    m_policy->addItem(QString());
    m_policy->showWhole();
    m_row->add(m_policy, "policy");
    connect(m_policy, &QComboBox::currentIndexChanged, this, &RetentionView::readFields);
    m_at = addPeriod("askAgainAt", m_retryAt);
    m_replay->setObjectName(QStringLiteral("replayRetention"));
    m_problem->setWordWrap(true);
    m_problem->setTextFormat(Qt::PlainText);
    connect(m_replay, &QPushButton::clicked, this, [this] { Q_EMIT replayRequested(experiment()); });
    connect(m_band, &RetentionBand::retryMoved, this, [this](qint64 seconds) { m_at->setText(textFromSeconds(seconds)); });

    connect(&m_session, &LabSession::failed, this, &RetentionView::failed);
    connect(&m_session, &LabSession::caseEnded, this, [this](int set, int index, const Recording &recording, const Outcome &outcome) {
        if (set == m_set && index == 0)
            m_lastAllowed = {recording.experiment.retryAfterSeconds.value_or(0), outcome.judgement()};
        else if (set == m_set)
            take(recording, outcome);
    });
    connect(&m_session, &LabSession::caseFailed, this, [this](int, int, const Error &error) { Q_EMIT failed(error); });
    connect(&m_session, &LabSession::casesEnded, this, [this](int set) {
        if (set == m_set) {
            m_set = -1;
            unsetCursor();
            if (std::exchange(m_runsAgain, false))
                start();
        }
    });

    m_why->setOffersLesson(true);
    connect(m_why, &WhyPanel::lessonWanted, this, &PageView::lessonRequested);

    auto *footer = new QHBoxLayout;
    footer->addWidget(m_viewer.slider(), 1);
    footer->addWidget(m_replay);
    auto *left = new QVBoxLayout;
    left->addWidget(m_band);
    left->addWidget(m_viewer.timelineView(), 1);
    left->addLayout(footer);
    auto *right = new QVBoxLayout;
    right->addWidget(m_viewer.tables(), 3);
    right->addWidget(m_why, 5);
    m_why->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto *body = new QHBoxLayout;
    body->addLayout(left, 16);
    body->addLayout(right, 9);
    auto *layout = makePageLayout(*this);
    layout->addWidget(m_headline);
    layout->addWidget(m_row);
    layout->addWidget(m_problem);
    layout->addLayout(body, 1);
    retranslate();
    readFields();
}

QLineEdit *RetentionView::addPeriod(const char *name, qint64 seconds)
{
    auto *line = m_row->add(new QLineEdit(textFromSeconds(seconds)), name);
    connect(line, &QLineEdit::returnPressed, this, &RetentionView::start);
    connect(line, &QLineEdit::textChanged, this, &RetentionView::readFields);
    return line;
}

void RetentionView::readFields()
{
    if (m_filling)
        return;
    const auto keep = secondsFromText(m_keep->text());
    const auto window = secondsFromText(m_window->text());
    const auto at = secondsFromText(m_at->text());
    QString problem;
    for (const QLineEdit *line : {m_keep, m_window, m_at}) {
        if (const auto seconds = secondsFromText(line->text()); problem.isEmpty() && (!seconds || *seconds == 0))
            problem = tr("“%1” is not a valid duration. Examples: 90s, 15m, 1h, 7d (maximum 100 years).").arg(line->text().left(40));
    }
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    speak(*m_problem, problem);
    QPalette alarm = palette();
    alarm.setColor(QPalette::WindowText, colorsOf(alarm).bad);
    m_problem->setPalette(alarm);
    Q_EMIT startActionChanged();
    m_replay->setEnabled(problem.isEmpty());
    if (!problem.isEmpty())
        return;
    const Retention before = std::exchange(m_retention, {*keep, *window, Retention::Policy(std::max(0, m_policy->currentIndex()))});
    if (before != m_retention) { // What was found was about other periods.
        m_outcomes.clear();
        m_recording.reset();
        retranslate();
    }
    m_retryAt = *at;
    m_band->setRetention(m_retention);
    m_band->setRetryAt(m_retryAt);
}

PageView::StartAction RetentionView::startAction() const
{
    return m_problem->text().isEmpty() ? StartAction::Run : StartAction::Disabled;
}

QWidget *RetentionView::choices() const
{
    return m_row;
}

void RetentionView::step(int by)
{
    press(m_band, by > 0 ? Qt::Key_Right : Qt::Key_Left);
}

Experiment RetentionView::experiment() const
{
    return retentionExperiment({}, m_retention, m_retryAt);
}

void RetentionView::start()
{
    if (startAction() == StartAction::Disabled)
        return;
    if (m_set >= 0) {
        m_runsAgain = true;
        return;
    }
    speak(*m_headline, {});
    m_set = m_session.runCases({{QStringLiteral("last-allowed"), retentionExperiment({}, m_retention, m_retention.windowSeconds)},
                                {QStringLiteral("retention"), experiment()}});
    setCursor(Qt::BusyCursor);
}

void RetentionView::take(const Recording &recording, const Outcome &outcome)
{
    const qint64 at = recording.experiment.retryAfterSeconds.value_or(0);
    const Experiment now = retentionExperiment({}, m_retention, at);
    if (now.design != recording.experiment.design || now.keepSeconds != recording.experiment.keepSeconds
        || m_lastAllowed.first != m_retention.windowSeconds)
        return; // The periods have been changed since it was begun.
    m_recording = recording;
    m_viewer.showRecording(recording);
    m_outcomes.insert(at, outcome);
    if (const auto judgement = outcome.judgement())
        m_band->addResult(at, *judgement);
    retranslate();
}

FigureContent RetentionView::figureContent() const
{
    FigureContent content = figureContentOf(*m_viewer.timelineView());
    content.title = figureTitle(retentionExperiment({}, m_retention, m_retryAt).design);
    content.run = m_recording; // The diagram does not know its file.
    content.retention = m_retention;
    content.retryAtSeconds = m_retryAt;
    for (auto it = m_outcomes.cbegin(); it != m_outcomes.cend(); ++it) {
        content.outcomes.insert(int(content.cases.size()), it.value());
        content.cases.append({QStringLiteral("at-%1s").arg(it.key()), retentionExperiment({}, m_retention, it.key())});
    }
    return content;
}

QList<std::pair<QString, Sheet>> RetentionView::sheets() const
{
    const FigureContent content = figureContent();
    if (content.cases.isEmpty())
        return {};
    return {{tr("Retries"), casesSheet(QStringLiteral("retention"), content.cases, content.outcomes, {})}};
}

void RetentionView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange) {
        retranslate();
        readFields();
    }
    QWidget::changeEvent(event);
}

void RetentionView::retranslate()
{
    for (QLineEdit *line : {m_keep, m_window, m_at})
        line->setMaximumWidth(4 * fontMetrics().height());
    m_row->setText(m_keep, tr("Keep records"), tr("Retention period for completion records, such as 90s, 15m, 1h or 7d"));
    m_row->setText(m_window, tr("Clients may retry"), tr("Retry window: how long a client may keep retrying a request"));
    m_row->setText(m_policy, tr("After expiry"), tr("How the server handles a request whose record may have expired"));
    m_row->setText(m_at, tr("Retry after"), tr("When the retry is sent. This uses the lab clock, so you do not have to wait."));
    const bool was = std::exchange(m_filling, true);
    m_policy->setItemText(0, tr("treat as new"));
    m_policy->setItemText(1, tr("reject as too old"));
    m_filling = was;
    m_replay->setText(tr("Step through it"));
    m_replay->setToolTip(tr("Open the experiment in the Lab, paused before the first step"));
    if (!m_recording) {
        m_viewer.showRecording({experiment(), {}, {}});
        explainExperiment();
        return m_headline->showHeadline({Headline::Kind::Ask, tr("Is a late retry still safe?"),
                                         tr("The server processes the request and crashes before replying. Drag the retry to any time, then run.")});
    }
    describeResult();
}

void RetentionView::explainExperiment()
{
    m_why->show({tr("How this experiment works"),
                 {tr("A worker commits the job and its record, and is killed before it replies. The lab clock then jumps to "
                     "the time of the retry, and expired records are deleted."),
                  tr("The server can detect the retry only while the record exists.")},
                 {}});
}

void RetentionView::describeResult()
{
    const Moment &moment = m_viewer.timeline().latest();
    m_why->show(explain(moment));
    const auto &reply = moment.clients().constFirst().reply;
    Headline headline = headlineOf(moment);
    headline.addNote(tr("Retry after %1: %2. Jobs: %3, records: %4.")
                         .arg(durationText(m_recording->experiment.retryAfterSeconds.value_or(0) * 1000),
                              reply ? replyWord(reply->kind) : tr("no reply"))
                         .arg(moment.counts().jobs).arg(moment.counts().records));
    const auto &[lastSeconds, last] = m_lastAllowed;
    if (last && isBad(last->verdict) && headline.verdict && !isBad(headline.verdict->verdict)) {
        headline = {Headline::Kind::Ask, tr("This retry did no harm, but a later one did."),
                    headline.detail + u' ' + tr("A second run, with the retry after %1: %2.").arg(durationText(lastSeconds * 1000), verdictWord(*last))};
    }
    m_headline->showHeadline(headline);
}

void RetentionView::resizeEvent(QResizeEvent *event)
{
    m_headline->fitToWindow();
    PageView::resizeEvent(event);
}

} // namespace retrylab

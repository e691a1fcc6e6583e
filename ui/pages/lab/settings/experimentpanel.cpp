#include "pages/lab/settings/experimentpanel.h"

#include "model/experiment/clientmode.h"
#include "model/experiment/tellinggap.h"
#include "pages/lab/settings/requiredline.h"
#include "support/i18n/duration.h"
#include "widgets/designlist.h"
#include "widgets/fieldcolumn.h"
#include "widgets/screenreader.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QSpinBox>
#include <QToolButton>

namespace retrylab {

ExperimentPanel::ExperimentPanel(QWidget *parent) : FieldForm(parent)
{
    m_form->setRowWrapPolicy(QFormLayout::WrapLongRows); // A design's title has the whole width.
    m_journal = addCombo("journal");
    for (const Journal journal : allJournals())
        m_journal->addItem(journalWord(journal));
    m_kill = addCombo("killInside");
    m_retryDesign = addCombo("retryDesign");
    m_service = addCombo("service");
    m_recognises = addCheck("recognises");
    m_relays = addNumber("relays", limits::relays, 1);
    m_requestLine = addLine();
    addText(m_scope = new RequiredLine, "scope");
    addText(m_rid = new RequiredLine, "rid");
    addText(m_payload = new QLineEdit, "payload");
    for (QLineEdit *text : std::initializer_list<QLineEdit *>{m_scope, m_rid, m_payload})
        text->setMaxLength(int(Request::longestText) + 1); // One more is refused in words, and not cut off in silence.
    addLine();
    m_trafficRequests = addNumber("trafficRequests", limits::trafficRequests, 100);
    m_cutAfter = addNumber("cutAfterRequests", limits::cutAfterRequests, 10);
    m_tries = addNumber("tries", limits::tries, 1);
    m_timeout = addNumber("timeout", limits::timeoutMs, 50);
    m_backoff = addNumber("backoff", limits::backoffMs, 50);
    m_lockWait = addNumber("lockWait", limits::lockWaitMs, 500);
    m_empty = addCheck("emptyFirst");
    m_more = new QToolButton;
    m_more->setObjectName(QStringLiteral("more"));
    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(m_more, &QToolButton::toggled, this, [this](bool open) {
        unfold(open);
        if (!open)
            return;
        m_form->activate();
        m_column->widget()->adjustSize();
        m_column->ensureWidgetVisible(m_seed);
    });
    // Qt scrolls to the focused field only when the focus comes from inside the form.
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *focused) {
        if (focused && m_column->isAncestorOf(focused))
            m_column->ensureWidgetVisible(focused, 0, 0);
    });
    m_form->addRow(m_more);
    m_retryAs = addCombo("retryAs");
    m_requestsEach = addNumber("requestsEach", limits::requestsEach, 1);
    m_firstDelay = addNumber("firstTryDelay", limits::firstTryDelayMs, 50);
    addText(m_keep = new QLineEdit, "keepRecords");
    addText(m_retryAfter = new QLineEdit, "retryAfter");
    m_jitter = addNumber("jitter", limits::jitter, 10);
    m_seed = addNumber("seed", limits::seed, 1);
    m_problem = new QLabel;
    m_problem->setWordWrap(true);
    m_problem->setTextFormat(Qt::PlainText);
    m_form->addRow(m_problem);

    m_retryDesign->addItem(QString());
    nameDesigns(*m_retryDesign, m_designs, 1);
    for (int fate = 0; fate <= int(ServiceFate::DiesBeforeAnswering); ++fate)
        m_service->addItem(QString(), fate);
    for (int how = 0; how <= int(RetryAs::OtherOrder); ++how)
        m_retryAs->addItem(QString(), how);
    m_experiment.design = builtInDesigns().constFirst();
    m_experiment.fault.place = FaultPlace::beforeStep(tellingGap(m_experiment.design));
    retranslate();
    setExperiment(m_experiment);
}

PlainCombo *ExperimentPanel::addCombo(const char *name)
{
    auto *combo = new PlainCombo;
    combo->setMinimumContentsLength(16); // Wide enough to get a line of its own.
    addField(combo, name);
    connect(combo, &QComboBox::currentIndexChanged, this, &ExperimentPanel::userChanged);
    return combo;
}

QSpinBox *ExperimentPanel::addNumber(const char *name, limits::Range range, int step)
{
    QSpinBox *number = FieldForm::addNumber(name, range);
    number->setSingleStep(step);
    number->setKeyboardTracking(false); // One change for a number that is typed.
    connect(number, &QSpinBox::valueChanged, this, &ExperimentPanel::userChanged);
    return number;
}

void ExperimentPanel::addText(QLineEdit *line, const char *name)
{
    addField(line, name);
    connect(line, &QLineEdit::textChanged, this, &ExperimentPanel::userChanged);
}

QCheckBox *ExperimentPanel::addCheck(const char *name)
{
    QCheckBox *check = FieldForm::addCheck(name);
    connect(check, &QCheckBox::toggled, this, &ExperimentPanel::userChanged);
    return check;
}

void ExperimentPanel::setExperiment(const Experiment &experiment)
{
    m_filling = true;
    m_experiment = experiment;
    const auto &retry = experiment.retryDesign;
    const int retryPlace = retry ? placeOf(*retry) : -1;
    m_retryDesign->setCurrentIndex(!retry ? 0 : retryPlace < 0 ? -1 : retryPlace + 1);
    m_retryDesign->setOther(retry ? retry->title() : QString());
    fillKillPoints();
    m_service->setCurrentIndex(int(experiment.service));
    m_recognises->setChecked(experiment.receiverRecognises);
    m_relays->setValue(experiment.relays);
    m_retryAs->setCurrentIndex(int(experiment.policy.retryAs));
    const auto period = [](const std::optional<qint64> &seconds) { return seconds ? textFromSeconds(*seconds) : QString(); };
    for (const auto &[line, text] : {std::pair(m_keep, period(experiment.keepSeconds)), {m_retryAfter, period(experiment.retryAfterSeconds)}}) {
        if (line->text() != text)
            line->setText(text);
    }
    m_journal->setCurrentIndex(int(allJournals().indexOf(experiment.file.journal)));
    m_trafficRequests->setValue(experiment.trafficRequests);
    m_cutAfter->setValue(experiment.cutAfterRequests);
    m_requestsEach->setValue(experiment.requestsEach);
    m_firstDelay->setValue(experiment.firstTryDelayMs);
    m_jitter->setValue(experiment.policy.jitter);
    m_seed->setValue(experiment.policy.seed);
    m_tries->setValue(experiment.policy.tries);
    m_timeout->setValue(experiment.policy.timeoutMs);
    m_backoff->setValue(experiment.policy.backoffMs);
    m_lockWait->setValue(experiment.file.lockWaitMs);
    const Request &request = experiment.request;
    for (const auto &[line, text] : {std::pair<QLineEdit *, QString>(m_scope, request.scope), {m_rid, request.rid}, {m_payload, request.payload}}) {
        if (line->text() != text) // Else the cursor would jump to the end.
            line->setText(text);
    }
    m_empty->setChecked(experiment.emptyFirst);
    m_filling = false;
    m_more->setChecked(m_more->isChecked() || isAnyOfMoreInUse());
    showClientFields();
    markProblems();
}

void ExperimentPanel::setOwnDesigns(const QList<Design> &own)
{
    m_designs = builtInDesigns() + own;
    m_filling = true;
    nameDesigns(*m_retryDesign, m_designs, 1);
    Experiment now = m_experiment;
    updateDesigns(now, own);
    setExperiment(now);
}

void ExperimentPanel::setFileOperations(const QList<InnerKillPoint> &points)
{
    if (points.isEmpty() && m_fileOperations.isEmpty())
        return;
    m_fileOperations = points;
    fillKillPoints();
}

bool ExperimentPanel::isAnyOfMoreInUse() const
{
    const Experiment usual;
    return m_experiment.policy.retryAs != usual.policy.retryAs || m_experiment.requestsEach != usual.requestsEach || m_experiment.firstTryDelayMs != usual.firstTryDelayMs
        || m_experiment.keepSeconds || m_experiment.retryAfterSeconds || m_experiment.policy.jitter != usual.policy.jitter || m_experiment.policy.seed != usual.policy.seed;
}

void ExperimentPanel::unfold(bool open)
{
    for (QWidget *field : std::initializer_list<QWidget *>{m_retryAs, m_requestsEach, m_firstDelay, m_keep, m_retryAfter, m_jitter, m_seed})
        showRow(field, open);
    showClientFields();
    m_more->setArrowType(open ? Qt::DownArrow : Qt::RightArrow);
    // What is in force must not be out of sight without a word.
    m_more->setText(open || !isAnyOfMoreInUse() ? tr("Advanced") : tr("Advanced (in use)"));
    m_more->setAccessibleName(m_more->text());
}

/// Those about the services are there with the designs that reach them.
void ExperimentPanel::showOutsideFields()
{
    const Design &retry = m_experiment.designOfTry(2);
    showRow(m_service, m_experiment.design.goesOutside() || retry.goesOutside());
    showRow(m_recognises, m_experiment.design.sendsMail() || retry.sendsMail());
    showRow(m_relays, m_experiment.design.hasOutbox());
}

void ExperimentPanel::showClientFields()
{
    for (QWidget *field : std::initializer_list<QWidget *>{m_requestLine, m_scope, m_rid, m_payload})
        showRow(field, !m_experiment.sendsOrders());
    showRow(m_trafficRequests, m_experiment.isTraffic());
    showRow(m_cutAfter, m_experiment.isTraffic());
    showRow(m_requestsEach, m_more->isChecked() && !m_experiment.isTraffic());
}

void ExperimentPanel::userChanged()
{
    if (m_filling)
        return;
    // A list without a choice stands for a value that it does not offer: that stays as it is.
    if (const int retry = m_retryDesign->currentIndex(); retry >= 0)
        m_experiment.retryDesign = retry > 0 ? std::optional(m_designs[retry - 1]) : std::nullopt;
    m_experiment.file.lockWaitMs = m_lockWait->value();
    m_experiment.file.journal = allJournals().value(m_journal->currentIndex());
    m_experiment.trafficRequests = m_trafficRequests->value();
    m_experiment.cutAfterRequests = m_cutAfter->value();
    m_experiment.requestsEach = m_requestsEach->value();
    m_experiment.firstTryDelayMs = m_firstDelay->value();
    m_experiment.policy = {m_tries->value(), m_timeout->value(), m_backoff->value(), m_jitter->value(), m_seed->value(),
                           RetryAs(std::max(0, m_retryAs->currentIndex()))};
    m_experiment.request = {m_scope->text(), m_rid->text(), m_payload->text()};
    m_experiment.emptyFirst = m_empty->isChecked();
    m_experiment.service = ServiceFate(std::max(0, m_service->currentIndex()));
    m_experiment.receiverRecognises = m_recognises->isChecked();
    m_experiment.relays = m_relays->value();
    m_experiment.keepSeconds = secondsFromText(m_keep->text());
    m_experiment.retryAfterSeconds = secondsFromText(m_retryAfter->text());
    FaultPlace &place = m_experiment.fault.place;
    if (const int kill = m_kill->currentIndex(); kill > 0)
        place = m_fileOperations[kill - 1].place;
    else if (kill == 0 && place.fileOp())
        place = FaultPlace::beforeStep(place.step());
    showOutsideFields();
    showClientFields();
    markProblems();
    showWholeChoices();
    Q_EMIT changed(m_experiment);
}

QString ExperimentPanel::problem() const
{
    if (const QString ofExperiment = m_experiment.problem(); !ofExperiment.isEmpty())
        return ofExperiment;
    for (const QLineEdit *line : {m_keep, m_retryAfter}) {
        const auto seconds = secondsFromText(line->text());
        if (!line->text().isEmpty() && (!seconds || *seconds == 0))
            return tr("“%1” is not a valid duration. Examples: 90s, 15m, 1h, 7d (maximum 100 years).").arg(line->text().left(40));
    }
    return {};
}

void ExperimentPanel::markProblems()
{
    const Colors &c = colorsOf(palette());
    const QString text = problem();
    for (RequiredLine *line : {m_scope, m_rid})
        line->setProblem(line->text().isEmpty() ? text : QString(), palette());
    QPalette alarm = palette();
    alarm.setColor(QPalette::WindowText, c.bad);
    m_problem->setPalette(alarm);
    m_problem->setText(text.isEmpty() ? QString() : QStringLiteral("⚠ ") + text);
    m_problem->setVisible(!text.isEmpty());
    speak(*m_problem, text);
}

void ExperimentPanel::fillKillPoints()
{
    const bool was = std::exchange(m_filling, true);
    m_kill->clear();
    m_kill->addItem(tr("no, between two steps"));
    const FaultPlace &place = m_experiment.fault.place;
    int current = place.fileOp() ? -1 : 0;
    for (const InnerKillPoint &one : std::as_const(m_fileOperations)) {
        current = one.place == place ? m_kill->count() : current;
        m_kill->addItem(one.label());
    }
    m_kill->setOther(killLabel(m_experiment));
    m_kill->setCurrentIndex(current);
    m_filling = was;
    showOutsideFields();
    showWholeChoices();
}

/// The lists elide in a narrow column: their tooltips say the choice in full, and what it is.
void ExperimentPanel::showWholeChoices()
{
    for (PlainCombo *combo : {m_retryDesign, m_kill})
        combo->setToolTip(combo->choice() + u'\n' + combo->purpose());
}

void ExperimentPanel::retranslate()
{
    const bool was = std::exchange(m_filling, true);
    name(m_retryDesign, tr("Retry with"), tr("The design that handles the retry; it can differ from that of the first attempt"));
    name(m_kill, tr("Crash inside a step"), tr("Move the kill point into a commit, between SQLite’s file operations"));
    name(m_scope, tr("scope"), tr("Identifies the caller. The scope and request ID together form the key."));
    name(m_rid, tr("rid"), tr("The request ID (idempotency key), reused on every retry"));
    name(m_payload, tr("payload"), tr("The request body. A server that compares it can reject a reused request ID."));
    name(m_tries, tr("Attempts"), tr("Maximum number of times a client sends a request, including the first attempt"));
    name(m_requestsEach, tr("Requests"), tr("Number of requests each client sends in sequence"));
    name(m_firstDelay, tr("Initial delay"), tr("Network delay of each client’s very first attempt, on the lab clock. If it "
                                               "exceeds the timeout, the attempt arrives after a retry has been sent."));
    name(m_keep, tr("Keep records"), tr("Retention period for completion records, on the lab clock, such as 90s, 15m, 1h or "
                                        "7d. Leave empty to keep them indefinitely."));
    name(m_retryAfter, tr("Retry after"), tr("Time between the first and second attempts, on the lab clock, such as 3h. Leave "
                                             "empty to use the backoff."));
    m_keep->setPlaceholderText(tr("forever"));
    m_retryAfter->setPlaceholderText(tr("use backoff"));
    name(m_service, tr("Service"), tr("How the external service behaves on its first call"));
    const QStringList fates{tr("replies"), tr("is down"), tr("crashes before effect"), tr("crashes before reply")};
    for (int i = 0; i < fates.size(); ++i)
        m_service->setItemText(i, fates[i]);
    labelReceiver(m_recognises);
    name(m_relays, tr("Relays"), tr("Number of relays draining the outbox concurrently, as when two server instances each run one"));
    name(m_retryAs, tr("Retry as"), tr("How the client changes the request when it retries"));
    const QStringList ways{tr("same request"), tr("new request ID"), tr("upper-case ID"), tr("JSON fields reordered")};
    for (int i = 0; i < ways.size(); ++i)
        m_retryAs->setItemText(i, ways[i]);
    name(m_jitter, tr("Jitter"), tr("Shortens each backoff by a random amount, up to this percentage, so that clients do not "
                                    "all retry at once"));
    name(m_seed, tr("Seed"), tr("Random seed for jitter and for the attempts that are killed: the same seed gives the same run"));
    name(m_timeout, tr("Timeout"), tr("How long a client waits for the reply, on the lab clock"));
    name(m_backoff, tr("Backoff"), tr("Delay before the next attempt; doubles each time (exponential backoff)"));
    name(m_lockWait, tr("Lock wait"), tr("How long a worker waits for a lock before returning BUSY"));
    for (QSpinBox *number : {m_timeout, m_backoff, m_lockWait, m_firstDelay})
        number->setSuffix(QStringLiteral(" ms"));
    m_jitter->setSuffix(QStringLiteral(" %"));
    name(m_journal, QStringLiteral("journal_mode"), tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    name(m_trafficRequests, tr("Stop after"), tr("The traffic ends after this many requests in total"));
    name(m_cutAfter, tr("Cut power after"), tr("Simulates a power cut after this many acknowledged requests"));
    m_cutAfter->setSpecialValueText(tr("off"));
    m_more->setToolTip(tr("How retries differ, requests per client, initial delay and jitter"));
    unfold(m_more->isChecked());
    m_empty->setText(tr("Empty the tables first"));
    m_empty->setToolTip(tr("Start each run with empty tables. When off, existing rows are kept."));
    nameDesigns(*m_retryDesign, m_designs, 1);
    m_retryDesign->setItemText(0, tr("the same design"));
    fillKillPoints();
    m_filling = was;
    markProblems();
}

} // namespace retrylab

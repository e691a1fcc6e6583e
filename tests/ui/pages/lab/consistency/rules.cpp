#include "ui/pages/lab/consistency/rules.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace retrylab::consistency {

namespace {

QString listOf(const QList<qint64> &keys)
{
    QStringList texts;
    for (const qint64 key : keys)
        texts << QString::number(key);
    return u'[' + texts.join(u' ') + u']';
}

QString countsText(const Counts &counts)
{
    return QString("%1 · %2").arg(counts.jobs).arg(counts.records);
}

/// The index in killPointCases() of the experiment's own kill point.
std::optional<int> killPointOf(const Experiment &experiment)
{
    const FaultPlace &place = experiment.fault.place;
    const FaultPlace::Index relayStep = place.relayStep();
    return relayStep ? experiment.design.killPointCount() + *relayStep : place.step();
}

} // namespace

QString nameOf(Rule rule)
{
    return QStringList{"rows", "file",  "row tags", "verdict", "harmless", "marks",        "cut outcomes",
                       "grid", "score", "subject",  "status",  "order",    "nothing later"}
        .at(int(rule));
}

QString Violation::kind() const
{
    static const QRegularExpression numbers("\\d+( \\d+)*");
    return QString(nameOf(rule) + ": “" + text + "”, but " + truth).replace(numbers, "N");
}

RunTruth truthAtEnd(const Recording &run)
{
    return {run.experiment, {run.events.constData(), std::size_t(run.events.size())}};
}

bool isSameRun(const Recording &a, const Recording &b)
{
    return !a.events.isEmpty() && !b.events.isEmpty() && a.events.constFirst().ns == b.events.constFirst().ns;
}

PageCheck::PageCheck(const VisiblePage &page, const VisiblePage &previous, FreshRuns &fresh, QMap<Rule, int> &uses)
    : m_page(page), m_previous(previous), m_truth(page.run.experiment, {page.run.events.constData(), std::size_t(page.position)}),
      m_fresh(fresh), m_uses(uses)
{
}

QList<Violation> PageCheck::run(bool isFollowUp)
{
    checkTables();
    checkSubject(isFollowUp);
    checkStatus();
    checkTraceOrder();
    for (const VisiblePage::TraceItem &item : m_page.trace)
        checkTraceItem(item);
    checkVerdict();
    checkMarks();
    checkCutOutcomes();
    checkGrid();
    checkScore();
    return m_violations;
}

void PageCheck::expect(Rule rule, bool holds, const QString &text, const QString &truth)
{
    ++m_uses[rule];
    if (!holds)
        m_violations.append({rule, text, truth});
}

/// The headline is about the end of the run, even while rewinding. tst_labreport checks its sentence.
void PageCheck::checkVerdict()
{
    const RunTruth truth = truthAtEnd(m_page.run);
    const Experiment &ran = m_page.run.experiment;
    const bool canRelaysRace = ran.relays > 1 && (ran.sendsOrders() || !ran.schedule.isEmpty());
    const bool hasRivals = (ran.sharedRequest && ran.clients > 1) || canRelaysRace;
    if (truth.hasEnded() && !truth.hadFault() && !hasRivals && truth.startedEmpty() && !ran.retryDesign)
        expect(Rule::Harmless, !isHarm(truth.worstEnding()), ran.design.id, nameOf(truth.worstEnding()));
    if (m_page.headline.kind != Headline::Kind::Verdict || !m_page.headline.verdict || !truth.isDecidable())
        return;
    const Judgement shown = *m_page.headline.verdict;
    const QMap<Verdict, Ending> endings{{Verdict::Nothing, Ending::Nothing},   {Verdict::Half, Ending::Half},
                                        {Verdict::ReusedId, Ending::ReusedId}, {Verdict::Duplicate, Ending::Duplicate},
                                        {Verdict::Lost, Ending::Lost},         {Verdict::Corrupt, Ending::Corrupt}};
    const Ending ending = endings.value(shown.verdict, shown.qualifier == Qualifier::Repaired ? Ending::Repaired : Ending::Once);
    expect(Rule::Verdict, ending == truth.worstEnding(), m_page.headline.text, "the run is " + nameOf(truth.worstEnding()));
    if (verdictTone(shown) == VerdictTone::Good && std::ranges::any_of(m_page.run.events, &Event::powerCut))
        expect(Rule::Verdict, ran.file.isDurable(), "a tick", "another cut can do harm");
}

void PageCheck::checkTables()
{
    if (m_truth.isCorrupt())
        return;
    const QString file = m_page.namedFile.section(": ", -1);
    const bool showsFile = m_page.isIdle && !m_page.isRewound() && QFileInfo(file).isFile();
    if (m_page.tablesSource == "live, on disk") {
        expect(Rule::File, m_page.isLive && !m_page.isRewound(), m_page.tablesSource, "the tables show another moment");
        expect(Rule::File, QFileInfo(file).fileName() == m_page.tablesFile, m_page.tablesFile, "the status bar names " + file);
    }
    for (auto table = m_page.tables.begin(); table != m_page.tables.end(); ++table) {
        const QString &name = table.key();
        const RunTruth::Table stored = m_truth.table(name);
        QList<qint64> keys;
        for (const VisiblePage::Row &row : *table) {
            keys << row.key;
            checkRowTag(name, row);
        }
        expect(Rule::Rows, keys == stored.keys(), name + u' ' + listOf(keys), "the events give " + listOf(stored.keys()));
        if (showsFile && (name == "jobs" || name == "requests")) {
            const auto inFile = keysInFile(file, name);
            expect(Rule::File, inFile == keys, name + u' ' + listOf(keys),
                   "the named file has " + (inFile ? listOf(*inFile) : "an error"));
        }
    }
}

/// The first of several copies has no tag, and the others name it.
void PageCheck::checkRowTag(const QString &table, const VisiblePage::Row &row)
{
    const RunTruth::Table stored = m_truth.table(table);
    const RunTruth::StoredRow own = stored.value(row.key);
    if (!m_truth.isDecidable() || table == "outbox" || table == "cache" || (table == "charges" && !own.isOpen))
        return;
    const auto first = std::ranges::find_if(stored, [&](const RunTruth::StoredRow &other) {
        return other.request == own.request && (other.isOpen || table != "charges");
    });
    const qint64 original = first == stored.end() ? row.key : first.key();
    const int copies = m_truth.rowsOf(own.request, table);
    const QString text = table + " row tagged " + row.tag;
    const bool namesOriginal = row.tag.startsWith("copy of "), isTagged = namesOriginal || row.tag == "duplicate";
    if (isTagged || table != "requests") { // Records with different IDs are not copies.
        expect(Rule::RowTags, row.copies == copies && (isTagged ? copies > 1 : row.key == original), text,
               QString("there are %1").arg(copies));
    }
    if (namesOriginal) {
        expect(Rule::RowTags, row.key != original && row.tag.section(u' ', -1).toLongLong() == original, text,
               QString("the first is %1").arg(original));
    }
    if (table == "requests" && m_truth.hasEnded() && m_truth.endingOf(own.request) == Ending::Lost && own.isOpen)
        expect(Rule::RowTags, row.isMarkedBad, text, "its key is stuck");
}

void PageCheck::checkSubject(bool isFollowUp)
{
    if (isFollowUp)
        expect(Rule::Subject, isSameRun(m_page.run, m_previous.run), "a follow-up", "it extended a run that was not shown");
    static const QRegularExpression commit(R"([Aa]ttempt (\d+) committed job (\d+))");
    for (const QRegularExpressionMatch &claim : commit.globalMatch(m_page.explanation)) {
        const auto isClaimed = [&claim](const Event &event) {
            for (qsizetype i = 0; event.changes && i < event.changes->rows.jobsAdded.size(); ++i) {
                if (event.changes->rows.jobsAdded[i].id == claim.captured(2).toInt() &&
                    event.changes->jobOrigins[i].tryNo == claim.captured(1).toInt())
                    return true;
            }
            return false;
        };
        expect(Rule::Subject, std::ranges::any_of(m_page.run.events, isClaimed), claim.captured(), "no event shows that");
    }
    const Experiment &ran = m_page.run.experiment, &chosen = m_page.settings;
    if (ran.clients == 0 || m_page.showsGrid || m_page.isAsking || m_page.announcesPendingSettings)
        return;
    const QString state = !m_page.isLive       ? "recording"
                          : m_page.isRewound() ? "rewound run"
                          : m_truth.hasEnded() ? "run"
                                               : "paused run";
    const QString truth = "the " + state + " has another, and nothing says that the change is pending";
    if (m_page.flag)
        expect(Rule::Subject, m_page.flag == killPointOf(ran), "the selected kill point", truth);
    if (m_page.isLive) {
        expect(Rule::Subject,
               std::tie(ran.design, ran.file, ran.clients, ran.fault.kind) ==
                   std::tie(chosen.design, chosen.file, chosen.clients, chosen.fault.kind),
               "a setting", truth);
    }
}

void PageCheck::checkStatus()
{
    static const QRegularExpression level("synchronous (\\w+)"), journal("journal (\\w+)"), busy("(\\d+) busy");
    const bool hasRun = m_page.run.experiment.clients > 0 && !m_page.showsGrid;
    const FileSettings file = (hasRun ? m_page.run.experiment : m_page.settings).file;
    const QString source = hasRun ? "the shown run has " : "the controls have ";
    if (const auto match = level.match(m_page.status); match.hasMatch())
        expect(Rule::Status, match.captured(1) == synchronousWord(file.synchronous), "synchronous", source + "another");
    if (const auto match = journal.match(m_page.status); match.hasMatch() && hasRun)
        expect(Rule::Status, match.captured(1) == journalWord(file.journal), "journal", source + "another");
    if (const auto match = busy.match(m_page.status); match.hasMatch() && m_truth.hasEnded())
        expect(Rule::Status, match.captured(1) == "0", match.captured(), "the run has ended");
}

void PageCheck::checkTraceOrder()
{
    const QList<VisiblePage::TraceItem> &rows = m_page.trace;
    for (qsizetype i = 1; i < rows.size(); ++i)
        expect(Rule::Order, rows[i - 1].lastEvent <= rows[i].event, rows[i - 1].text, "it is drawn above an earlier event");

    static const QRegularExpression duration("\\d (s|min|h|d|hours?|days?)\\b");
    constexpr qint64 longPauseMs = 600'000;
    const QList<Event> &events = m_page.run.events;
    for (int i = rows.value(0).event + 1; !rows.isEmpty() && i <= rows.constLast().lastEvent; ++i) {
        if (events[i].kind != EventKind::ClockMoved && events[i].labMs - events[i - 1].labMs < longPauseMs)
            continue;
        expect(Rule::Order, std::ranges::any_of(rows, [](const auto &item) { return item.text.contains(duration); }), "the trace",
               "the lab clock jumped, and no row shows it");
    }
}

void PageCheck::checkTraceItem(const VisiblePage::TraceItem &item)
{
    static const QRegularExpression counts("(\\d+) jobs?, (\\d+) records?"), crash("\\b(killed|power cut)\\b"),
        reply("\\b(NEW|REPLAY|BUSY|IN_PROGRESS|KEY_TAKEN|EXPIRED)\\b");
    const int first = item.countsOtherClients ? 0 : item.event;
    const auto isOwnEvent = [&](const QList<EventKind> &kinds) {
        return std::ranges::any_of(m_page.run.events.mid(first, item.lastEvent - first + 1), [&](const Event &event) {
            return kinds.contains(event.kind) && (item.tryNo == 0 || item.client < 0 || event.client < 0 ||
                                                  (event.client == item.client && event.tryNo == item.tryNo) ||
                                                  item.text.contains(QRegularExpression("(attempts|deliveries) \\d+ to")));
        });
    };
    if (item.text.contains(crash))
        expect(Rule::Verdict, isOwnEvent({EventKind::Killed}), item.text, "its event is not a crash");
    if (item.text.contains(reply)) {
        expect(Rule::Verdict, isOwnEvent({EventKind::Replied, EventKind::MessageDoubled, EventKind::MessageHeld}), item.text,
               "its event is not a reply");
    }
    const Rule rule = m_page.isRewound() ? Rule::NothingLater : Rule::Verdict;
    if (item.event >= m_page.position)
        return expect(rule, !item.isHighlighted, item.text, "it has not happened yet");
    if (item.text.contains(", a duplicate") && m_truth.isDecidable() && !m_truth.has(EventKind::Refunded) &&
        !std::ranges::any_of(m_truth.events(), &Event::powerCut)) {
        expect(rule,
               std::ranges::any_of(m_truth.requests(item.client), [this](const QString &r) { return m_truth.copiesOf(r) > 1; }),
               item.text, "there is no duplicate");
    }
    if (const auto match = counts.match(item.text);
        match.hasMatch() && item.lastEvent < m_page.position && !m_page.countsOwnRows && !m_truth.isCorrupt()) {
        const Counts stored = m_truth.countsAfter(item.lastEvent);
        expect(Rule::Rows, stored == Counts{match.captured(1).toInt(), match.captured(2).toInt()}, item.text, countsText(stored));
    }
}

} // namespace retrylab::consistency

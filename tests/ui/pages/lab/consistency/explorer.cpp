#include "ui/pages/lab/consistency/explorer.h"

#include "support/labtest.h"
#include "support/terminal.h"

#include <algorithm>
#include <utility>

namespace retrylab::consistency {

namespace {

/// The window, and beside it the actions, the rows in the file and the events, for a review by eye.
void saveEvidence(const PageDriver &driver, const QList<Action> &actions, const QString &picture)
{
    for (int pass = 0; pass < 3; ++pass) { // Painting can make the timeline ask for more height.
        driver.window().grab().save(picture);
        QCoreApplication::processEvents();
    }
    const VisiblePage page = readPage(driver.window());
    const LabSession &session = dynamic_cast<MainWindow &>(driver.window()).session();
    QStringList lines{
        actions.join(u' '),
        sqliteShell(session.copy().isEmpty() ? session.file() : session.copy(),
                    "SELECT 'jobs', * FROM jobs; SELECT 'requests', * FROM requests; SELECT 'outbox', * FROM outbox")
            .out};
    const LabReport &report = dynamic_cast<MainWindow &>(driver.window()).view().report();
    lines << QStringList{"Words:", report.headline.whole(), asideText(report, endOf(page.run)), lessonLinkText(report)}.join(
        u' ');
    for (const Event &event : page.run.events) {
        if (event.kind != EventKind::StepReached && event.kind != EventKind::WorkerStarted)
            lines << fieldsOf(event);
    }
    QFile text(picture + ".txt");
    if (text.open(QIODevice::WriteOnly))
        text.write(lines.join(u'\n').toUtf8());
}

} // namespace

QString Finding::report() const
{
    return QString("%1: “%2”, but %3\n    found after %4 actions; RETRYLAB_REPLAY='%5'")
        .arg(nameOf(violation.rule), violation.text, violation.truth, QString::number(foundAfter), actions.join(u' '));
}

void Explorer::play(const std::function<Action()> &next, const Visitor &visit)
{
    PageDriver driver;
    VisiblePage previous = readPage(driver.window());
    QList<Action> done;
    for (Action action = next(); !action.isEmpty(); action = next()) {
        if (!driver.perform(action))
            continue;
        done << action;
        m_unusedActions.removeOne(action.section(u'=', 0, 0));
        const VisiblePage page = readPage(driver.window());
        QList<Violation> violations = PageCheck(page, previous, m_fresh, m_uses).run(isFollowUp(action));
        if (driver.isStuck())
            violations.prepend({Rule::Status, "the page", "it never came to rest"});
        if (!visit(violations, done) || driver.isStuck())
            break;
        previous = page;
    }
    driver.window().setUpdatesEnabled(true);
    if (const QString picture = qEnvironmentVariable("RETRYLAB_PICTURE"); !picture.isEmpty())
        saveEvidence(driver, done, QString(picture).replace("%n", QString::number(++m_sessionCount)));
}

bool Explorer::record(const QList<Violation> &violations, const QList<Action> &done)
{
    ++m_actionCount;
    for (const Violation &violation : violations) {
        const auto known = std::ranges::find(m_findings, violation.kind(),
                                             [](const Finding &one) { return one.violation.kind(); });
        if (known == m_findings.end())
            m_findings.append({violation, done, m_actionCount});
        else if (done.size() < known->actions.size())
            *known = {violation, done, known->foundAfter};
    }
    return m_findsAll || m_findings.isEmpty();
}

void Explorer::explore(quint32 seed, int actions, const Action &opening)
{
    constexpr int sessionLength = 50; // Short enough to shrink, and to return often to ordinary settings.
    QRandomGenerator random(seed);
    const int end = m_actionCount + actions;
    while (m_actionCount < end && (m_findsAll || m_findings.isEmpty())) {
        ActionSource source(random);
        Action first = opening;
        play([&] { return first.isEmpty() ? source.next() : std::exchange(first, {}); },
             [&](const QList<Violation> &violations, const QList<Action> &done) {
                 return record(violations, done) && done.size() < sessionLength && m_actionCount < end;
             });
    }
}

int Explorer::replay(const QList<Action> &actions)
{
    const int before = m_actionCount;
    qsizetype next = 0;
    play([&] { return actions.value(next++); },
         [this](const QList<Violation> &violations, const QList<Action> &done) { return record(violations, done); });
    return m_actionCount - before;
}

Finding Explorer::shrink(Finding finding)
{
    const QString kind = finding.violation.kind();
    const auto stillFails = [&](const QList<Action> &actions) {
        bool fails = false;
        qsizetype next = 0;
        play([&] { return actions.value(next++); },
             [&](const QList<Violation> &violations, const QList<Action> &done) {
                 const auto same = std::ranges::find(violations, kind, &Violation::kind);
                 fails = same != violations.end();
                 if (fails)
                     finding = {*same, done, finding.foundAfter};
                 return !fails;
             });
        return fails;
    };
    for (qsizetype chunk = (finding.actions.size() + 1) / 2; chunk > 0;) {
        const qsizetype before = finding.actions.size();
        for (qsizetype at = 0; at + chunk <= finding.actions.size();) {
            if (!stillFails(finding.actions.first(at) + finding.actions.mid(at + chunk)))
                at += chunk;
        }
        if (chunk > 1 || finding.actions.size() == before)
            chunk /= 2;
    }
    return finding;
}

} // namespace retrylab::consistency

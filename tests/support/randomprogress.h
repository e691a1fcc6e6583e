#pragma once

#include "course/progress/progress.h"

#include <QRandomGenerator>

namespace retrylab {

/// Seeded values for every field of a learner's progress.
class RandomProgress
{
public:
    explicit RandomProgress(quint32 seed) : m_random(seed) {}

    /// May be empty. Built from pieces that are special in JSON, HTML, Markdown, PDF or an encoding.
    QString text()
    {
        static const QStringList pieces = QString::fromUtf8(
                                              "a; ;\n;\r;\t;\";\\;{;};</script>;-->;&lt;%1;|;endstream;하늘;😀;\u2028;\ufeff;\x7f")
                                              .split(u';')
                                          << QString(QChar(0)) << QStringLiteral("\"format\":\"retrylab-hand-in\"");
        QString result;
        for (int left = m_random.bounded(6); left > 0; --left)
            result += pieces[m_random.bounded(int(pieces.size()))];
        return result;
    }
    QDateTime time() { return QDateTime::fromSecsSinceEpoch(m_random.generate()).toUTC(); }

    /// The structured bindings stop compiling when a field is added, so none can be left out.
    Progress progress()
    {
        Progress result;
        auto &[lessons, first, drafts, written, activity, handlers] = result;
        for (int left = m_random.bounded(4); left > 0; --left) {
            const QString id = QString::number(left) + text();
            lessons.insert(id, {});
            addEntries(lessons, id);
            addEntries(first, id);
            addEntries(drafts, id);
            addEntries(written, id);
            addEntries(activity, id);
        }
        if (m_random.bounded(3) == 0) {
            const QStringList stages{QStringLiteral("replay"), QStringLiteral("crash"), QStringLiteral("power_cut")};
            handlers[QStringLiteral("handler")] = SavedHandler{u'#' + text(), stages.mid(m_random.bounded(4)), time()};
            for (const QString &id : {QStringLiteral("outbox"), QStringLiteral("client")}) {
                if (m_random.bounded(3) == 0)
                    handlers[id] = SavedHandler{u'#' + text(), QStringList(m_random.bounded(2), id), time()};
            }
            for (SavedHandler &handler : handlers) {
                if (!handler.stages.isEmpty() && m_random.bounded(3) == 0)
                    handler.warnings[handler.stages.constLast()] = {ProgramWarning::RaceLockError, ProgramWarning::NoJitter};
            }
        }
        return result;
    }

private:
    template<typename Entries>
    void addEntries(Entries &entries, const QString &lesson)
    {
        for (int left = m_random.bounded(3); left > 0; --left)
            fill(entries[lesson][QStringLiteral("q%1").arg(m_random.bounded(4))]);
    }
    void fill(AnswerRecord &record)
    {
        auto &[answer, found, right, hints, at] = record;
        answer = text();
        found = text();
        right = m_random.bounded(2) == 1;
        hints = m_random.bounded(101);
        at = time();
    }
    void fill(TaskActivity &activity)
    {
        auto &[attempts, hints, viewedSolution] = activity;
        attempts = m_random.bounded(1000);
        hints = m_random.bounded(101);
        viewedSolution = m_random.bounded(2) == 1;
    }
    void fill(AnswerDraft &draft)
    {
        auto &[content, hints, at] = draft;
        content = text();
        hints = m_random.bounded(101);
        at = time();
    }

    QRandomGenerator m_random;
};

} // namespace retrylab

#include "handlers/assignments/sharedkeys.h"

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Texts that become equal if they are trimmed, filtered, folded, parsed, cut at either end, or reduced to a simple checksum.
QStringList textsThatMayCollide()
{
    QStringList texts{u"or-der"_s, u"Or-der"_s, u"or-der "_s, u"or_der"_s, u"or der"_s, u"or.der"_s,
                      u"or/der"_s, u"order"_s,  u"a-der"_s,   u"or-a"_s,   u"7"_s,      u"07"_s};
    for (const QStringList &group : textsWithEqualDigests())
        texts += group;
    const QString half(100, u'x'), veryLong(5000, u'x');
    return texts << half + u'1' + half << half + u'2' + half << veryLong + u'1' << veryLong + u'2';
}

} // namespace

ProgramHistory requestsSharingKey(HistoryPlanner &planner)
{
    const Request example = planner.request(0, 0, 0);
    const QStringList texts = textsThatMayCollide();
    ProgramStep search{.request = example, .keySearch = {u"shared"_s}};
    for (const QString &rid : texts)
        search.keySearch << example.scope << rid;
    for (const QString &scope : texts.first(4) + texts.last(2))
        search.keySearch << scope << example.rid;
    const QByteArrayList found = planner.outputOf(search).trimmed().split(' ');
    ProgramHistory pair;
    for (qsizetype i = 0; found.size() == 4 && i < found.size(); i += 2) {
        pair.append({.request = {QString::fromUtf8(QByteArray::fromHex(found[i])),
                                 QString::fromUtf8(QByteArray::fromHex(found[i + 1])), example.payload}});
    }
    return pair;
}

} // namespace retrylab

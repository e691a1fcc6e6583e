#include "model/design/request.h"

#include <QCoreApplication>
#include <QJsonDocument>

#include <array>

namespace retrylab {

namespace {
struct RequestText { Q_DECLARE_TR_FUNCTIONS(Request) };

constexpr std::array kWords{u"NEW", u"REPLAY", u"PAYLOAD_CONFLICT", u"BUSY", u"IN_PROGRESS", u"KEY_TAKEN", u"EXPIRED", u"FAILED"};
}

QString replyWord(ReplyKind kind)
{
    return QString::fromUtf16(kWords[std::size_t(kind)]);
}

QString Reply::text() const
{
    return result ? RequestText::tr("%1: job %2").arg(replyWord(kind)).arg(*result) : replyWord(kind);
}

std::optional<ReplyKind> replyFromWord(QStringView word)
{
    for (std::size_t i = 0; i < kWords.size(); ++i) {
        if (word == QStringView(kWords[i]))
            return ReplyKind(i);
    }
    return std::nullopt;
}

QString httpStatus(ReplyKind kind)
{
    switch (kind) {
    case ReplyKind::New:
    case ReplyKind::Replay: return QStringLiteral("2xx");
    case ReplyKind::PayloadConflict: return QStringLiteral("422");
    case ReplyKind::InProgress: return QStringLiteral("409");
    default: return {};
    }
}

QString Request::problem() const
{
    if (scope.isEmpty())
        return RequestText::tr("The scope must not be empty.");
    if (rid.isEmpty())
        return RequestText::tr("The request ID must not be empty. (Under the IETF draft, an HTTP API returns 400 for this.)");
    for (const QString *text : {&scope, &rid, &payload}) {
        const QLatin1StringView name(text == &scope ? "scope" : text == &rid ? "rid" : "payload");
        if (text->size() > longestText)
            return RequestText::tr("%1 is too long: the limit is %L2 characters.").arg(name).arg(longestText);
        // A retry must find what was stored. SQLite drops a byte order mark at the beginning and reads the other two back
        // as U+FFFD; and it keeps UTF-8, in which half a character cannot be written.
        if (!text->isValidUtf16() || text->startsWith(QChar(0xfeff)) || text->contains(QChar(0xfffe)) || text->contains(QChar(0xffff)))
            return RequestText::tr("%1 contains a character that SQLite would alter: an unpaired surrogate, U+FFFE, U+FFFF or "
                                   "a leading U+FEFF.").arg(name);
    }
    return {};
}

bool isEquivalentPayload(const QString &one, const QString &other)
{
    return one == other || canonicalPayload(one) == canonicalPayload(other);
}

QString canonicalPayload(const QString &payload)
{
    const QStringView text = QStringView(payload).trimmed();
    const auto json = text.startsWith(u'{') || text.startsWith(u'[') ? QJsonDocument::fromJson(payload.toUtf8()) : QJsonDocument();
    return json.isNull() ? payload : QString::fromUtf8(json.toJson(QJsonDocument::Compact));
}

QString inOneLine(const QString &text, qsizetype longest)
{
    QString shown = text.left(longest);
    for (QChar &c : shown) {
        const char16_t u = c.unicode();
        const bool turns = u == 0x200e || u == 0x200f || u == 0x061c || (u >= 0x202a && u <= 0x202e) || (u >= 0x2066 && u <= 0x2069);
        if (c.category() == QChar::Other_Control || turns || c == QChar::LineSeparator || c == QChar::ParagraphSeparator)
            c = QChar(0x2423);
    }
    if (text.size() > longest) {
        shown.chop(shown.at(longest - 2).isHighSurrogate() ? 2 : 1); // Half a letter is none.
        shown += QChar(0x2026);
    }
    return shown;
}

QString Request::reference() const
{
    QString escaped = scope;
    escaped.replace(u'\\', QStringLiteral("\\\\")).replace(u':', QStringLiteral("\\:"));
    return escaped + u':' + rid;
}

std::optional<Request> Request::fromReference(QStringView reference)
{
    QString scope = QStringLiteral("");
    for (qsizetype i = 0; i < reference.size(); ++i) {
        if (reference[i] == u':')
            return Request{scope, reference.sliced(i + 1).toString(), {}};
        if (reference[i] == u'\\' && i + 1 < reference.size())
            ++i;
        scope += reference[i];
    }
    return std::nullopt;
}

} // namespace retrylab

#include "handlers/checks/textvariants.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUuid>

#include <cmath>
#include <functional>

namespace retrylab {

namespace {

using LeafEdit = std::function<QJsonValue(const QJsonValue &)>; ///< Returns Undefined to leave a value unchanged.

/// Edits the first scalar that `edit` accepts, depth first. Undefined if there is none.
QJsonValue withEditedLeaf(const QJsonValue &value, const LeafEdit &edit)
{
    const auto editIn = [&edit](auto container) -> QJsonValue {
        for (auto member = container.begin(); member != container.end(); ++member) {
            if (const QJsonValue edited = withEditedLeaf(*member, edit); !edited.isUndefined()) {
                *member = edited;
                return container;
            }
        }
        return QJsonValue::Undefined;
    };
    return value.isObject() ? editIn(value.toObject()) : value.isArray() ? editIn(value.toArray()) : edit(value);
}

QString jsonTextOf(const QJsonValue &value)
{
    QJsonArray wrapper;
    wrapper.append(value);
    return QString::fromUtf8(QJsonDocument(wrapper).toJson(QJsonDocument::Compact).chopped(1).mid(1));
}

/// "request-7" becomes "request-8", and "report" becomes "report 2". Leading zeros are kept.
QString countedUp(const QString &text, int number)
{
    static const QRegularExpression lastDigits(QStringLiteral("[0-9]{1,9}\\z"));
    const auto digits = lastDigits.match(text);
    if (!digits.hasMatch())
        return text + u' ' + QString::number(number + 1);
    return text.left(digits.capturedStart()) +
           QString::number(digits.captured().toInt() + number).rightJustified(digits.capturedLength(), u'0');
}

} // namespace

QJsonValue parseJsonValue(const QString &text)
{
    const QJsonArray wrapper = QJsonDocument::fromJson('[' + text.toUtf8() + ']').array();
    return wrapper.size() == 1 ? wrapper.first() : QJsonValue(QJsonValue::Undefined);
}

TextVariants::TextVariants(QString example)
    : m_example(std::move(example)), m_json(parseJsonValue(m_example)),
      m_isUuid(m_example.size() == 36 && !QUuid::fromString(m_example).isNull())
{
}

QString TextVariants::numbered(int number) const
{
    if (number == 0)
        return m_example;
    if (m_isUuid) {
        const QString digits = QString::number((m_example.right(4).toInt(nullptr, 16) + number) & 0xffff, 16);
        return m_example.chopped(4) + digits.rightJustified(4, u'0');
    }
    if (!m_json.isObject() && !m_json.isArray() && !m_json.isString())
        return countedUp(m_example, number);
    QJsonValue edited = withEditedLeaf(m_json, [number](const QJsonValue &leaf) -> QJsonValue {
        constexpr double kLargestExact = 1e15;
        if (leaf.isString())
            return countedUp(leaf.toString(), number);
        if (leaf.isDouble() && std::abs(leaf.toDouble()) < kLargestExact)
            return leaf.toDouble() + number;
        return QJsonValue::Undefined;
    });
    if (edited.isUndefined() && m_json.isObject()) {
        QJsonObject object = m_json.toObject();
        object.insert(QStringLiteral("variant"), number);
        edited = object;
    } else if (edited.isUndefined()) {
        edited = m_json.toArray() << number;
    }
    return jsonTextOf(edited);
}

bool TextVariants::isFreeText() const
{
    static const QRegularExpression digitsOnly(QStringLiteral("\\A[0-9]+\\z"));
    return m_json.isUndefined() && !m_isUuid && !m_example.contains(digitsOnly);
}

QString TextVariants::containing(const QString &text, int fallback) const
{
    if (isFreeText())
        return text;
    const QJsonValue edited = withEditedLeaf(m_json, [&text](const QJsonValue &leaf) {
        return leaf.isString() ? QJsonValue(text) : QJsonValue(QJsonValue::Undefined);
    });
    return edited.isUndefined() ? numbered(fallback) : jsonTextOf(edited);
}

QList<QStringList> textsWithEqualDigests()
{
    using namespace Qt::StringLiterals;
    return {{u"caf\u00e9"_s, u"caf\u00e8"_s, u"cafe\u0301"_s}, {u"plumless"_s, u"buckeroo"_s}, {u"aca"_s, u"bab"_s}};
}

bool hasEmptyKey(const Request &request)
{
    return request.scope.isEmpty() || request.rid.isEmpty();
}

bool hasVeryLongKey(const Request &request)
{
    constexpr qsizetype kUsualLimit = 255;
    return request.scope.size() > kUsualLimit || request.rid.size() > kUsualLimit;
}

} // namespace retrylab

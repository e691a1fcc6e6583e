#include "classroom/gradebook/gradebook.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

qsizetype Gradebook::columnTitled(const QString &pattern) const
{
    const QRegularExpression whole(QRegularExpression::anchoredPattern(pattern), QRegularExpression::CaseInsensitiveOption);
    for (qsizetype column = 0; column < columnCount(); ++column) {
        if (title(column).normalized(QString::NormalizationForm_C).contains(whole))
            return column;
    }
    return -1;
}

QList<Gradebook::Column> Gradebook::columnsNamed(const QString &name) const
{
    QList<Column> exact, partial;
    for (const Column &column : columns) {
        static const QRegularExpression withId(uR"(\A(.*) \((\d+)\)\z)"_s);
        const auto parts = withId.match(column.title);
        const auto isName = [&name](const QString &text) { return text.compare(name.trimmed(), Qt::CaseInsensitive) == 0; };
        if (isName(column.title))
            exact << column;
        else if (parts.hasMatch() && (isName(parts.captured(1)) || isName(parts.captured(2))))
            partial << column;
    }
    return exact.isEmpty() ? partial : exact;
}

QString columnsWithoutPointsText(const Gradebook &book)
{
    if (book.columnsWithoutPoints.isEmpty())
        return {};
    return ProgramText::tr("These assignments have no points. To use one, give it points in Canvas and export again: %1")
        .arg(inOneLine(book.columnsWithoutPoints.join(u"; "_s)));
}

QString nameWithId(const QString &name, const QString &id)
{
    return inOneLine(id.isEmpty() || name.endsWith(id) || name.endsWith(u"(%1)"_s.arg(id)) ? name : u"%1 (%2)"_s.arg(name, id));
}

QString platformTitle(LearningPlatform platform)
{
    return platform == LearningPlatform::Moodle       ? u"Moodle"_s
           : platform == LearningPlatform::Blackboard ? u"Blackboard"_s
                                                      : u"Canvas"_s;
}

std::optional<double> gradebookNumber(const QString &text)
{
    static const QRegularExpression number(uR"(\A(\d[\d.,\h]*?)(?:[.,](\d+))?\z)"_s), notDigit(uR"(\D)"_s);
    const auto match = number.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return QString(match.captured(1).remove(notDigit) + u'.' + match.captured(2) + u'0').toDouble();
}

} // namespace retrylab

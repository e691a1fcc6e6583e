#include "handlers/report/junitreport.h"

#include "export/sheet/sheet.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/programtext.h"

#include <QXmlStreamWriter>

#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// XML cannot represent most control characters and two noncharacters, even as entities.
QString xmlText(const QString &text)
{
    return printableText(text)
        .replace(QChar(0xfffe), QChar::ReplacementCharacter)
        .replace(QChar(0xffff), QChar::ReplacementCharacter);
}

QString secondsText(qint64 milliseconds)
{
    return QString::number(double(milliseconds) / 1000, 'f', 3);
}

struct JunitCase
{
    const CheckResult *result;
    QString element; ///< "failure", "error", "skipped", or empty if it passed.
    QString message;
};

QList<JunitCase> junitCases(const ProgramReport &report)
{
    QString error = report.error ? report.error->text() : report.trouble ? programErrorText(*report.trouble) : QString();
    QList<JunitCase> all;
    for (const CheckResult &result : report.checks) {
        if (result.status == CheckResult::Status::Passed) {
            all.append({&result, {}, {}});
        } else if (result.status == CheckResult::Status::Failed) {
            all.append({&result, u"failure"_s, FailureReport::of(result.failures.constFirst()).headline});
        } else if (!error.isEmpty()) {
            all.append({&result, u"error"_s, std::exchange(error, {})});
        } else {
            all.append({&result, result.isUndecided() ? u"error"_s : u"skipped"_s, checkDetails(result).join(u' ')});
        }
    }
    return all;
}

} // namespace

QByteArray junitReport(const ProgramReport &report, const QString &suiteName)
{
    const QList<JunitCase> cases = junitCases(report);
    QHash<QString, int> counts;
    qint64 totalMs = 0;
    for (const JunitCase &one : cases) {
        ++counts[one.element];
        totalMs += one.result->elapsedMs;
    }
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(u"testsuites"_s);
    xml.writeStartElement(u"testsuite"_s);
    xml.writeAttribute(u"name"_s, xmlText(suiteName));
    xml.writeAttribute(u"tests"_s, QString::number(cases.size()));
    xml.writeAttribute(u"failures"_s, QString::number(counts.value(u"failure"_s)));
    xml.writeAttribute(u"errors"_s, QString::number(counts.value(u"error"_s)));
    xml.writeAttribute(u"skipped"_s, QString::number(counts.value(u"skipped"_s)));
    xml.writeAttribute(u"time"_s, secondsText(totalMs));
    if (const auto isStrict = usesStrictDurability(report)) {
        xml.writeStartElement(u"properties"_s);
        xml.writeEmptyElement(u"property"_s);
        xml.writeAttribute(u"name"_s, u"durability"_s);
        xml.writeAttribute(u"value"_s, durabilityRuleId(*isStrict));
        xml.writeEndElement();
    }
    for (const auto &[result, element, message] : cases) {
        xml.writeStartElement(u"testcase"_s);
        xml.writeAttribute(u"classname"_s, u"retrylab"_s);
        xml.writeAttribute(u"name"_s, programCheckId(result->check));
        xml.writeAttribute(u"time"_s, secondsText(result->elapsedMs));
        if (!element.isEmpty()) {
            xml.writeStartElement(element);
            xml.writeAttribute(u"message"_s, xmlText(message));
            xml.writeCharacters(xmlText(result->failures.isEmpty() ? message : checkDetails(*result).join(u'\n')));
            xml.writeEndElement();
        }
        if (!result->warnings.isEmpty())
            xml.writeTextElement(u"system-out"_s, warningLines(result->warnings).join(u'\n'));
        xml.writeEndElement();
    }
    if (!report.skipped.isEmpty())
        xml.writeTextElement(u"system-out"_s, skippedStatementsText(report));
    xml.writeEndDocument();
    return bytes;
}

} // namespace retrylab

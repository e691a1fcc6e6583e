#include "handlers/stages/starter.h"

#include "handlers/checks/programstage.h"
#include "handlers/stages/stagetext.h"
#include "support/files/atomicwrite.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct StarterText
{
    Q_DECLARE_TR_FUNCTIONS(Stages)
};

/// Students may still have it as their file.
constexpr QStringView kPreviousStarterBody = uR"py(import sqlite3
import sys


def submit(path, scope, rid, payload):
    db = sqlite3.connect(
        path, timeout=10, isolation_level=None)
    try:
        db.execute("PRAGMA synchronous=OFF")
        job = db.execute(
            "INSERT INTO jobs(payload) VALUES(?)",
            (payload,)).lastrowid
        return f"NEW {job}"
    finally:
        db.close()


print(submit(*sys.argv[1:]))
)py";

/// The outbox and payment starters of version 1.3 lack it.
constexpr QStringView kNewDurabilityLine = u"    db.execute(\"PRAGMA synchronous=EXTRA\")\n";

QString afterDocstring(const QString &code)
{
    return code.startsWith(u"\"\"\"") ? code.section(u"\"\"\"\n"_s, 1) : code;
}

QString embeddedText(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? QString::fromUtf8(file.readAll()) : QString();
}

/// The templates have no other comment than this one, whose two lines begin with “isolation_level”.
QString withAutocommitComment(QString code, const QString &first, const QString &second)
{
    static const QRegularExpression comment(uR"(# isolation_level=None: [^\n]*\n    # [^\n]*)"_s);
    return code.replace(comment, u"# isolation_level=None: %1\n    # %2"_s.arg(first, second));
}

QString starterBody(const Assignment &assignment)
{
    return withAutocommitComment(afterDocstring(embeddedText(u":/program-template/"_s + assignment.starter)),
                                 StarterText::tr("each statement commits"),
                                 StarterText::tr("by itself, unless you begin a transaction."));
}

QString withDocstring(const QStringList &lines, const QString &body)
{
    return u"\"\"\"%1\n\"\"\"\n"_s.arg(lines.join(u'\n')) + body;
}

/// Lines after the first are indented as far as `marker`.
QStringList wrappedTaskLines(const QString &text, const QString &marker = {})
{
    constexpr qsizetype kColumns = 88;
    QStringList lines{marker};
    const auto widthOf = [](const QString &part) { return (part.size() + part.toUtf8().size()) / 2; }; // Hangul takes two.
    for (const QString &word : QString(text).remove(u'`').split(u' ')) {
        if (lines.constLast().size() > marker.size() && widthOf(lines.constLast() + word) >= kColumns)
            lines << QString(marker.size(), u' ');
        lines.last() += lines.constLast().size() > marker.size() ? u' ' + word : word;
    }
    return lines;
}

QStringList taskDocstring(const Assignment &assignment, const QString &fileName)
{
    QStringList lines;
    for (const ProgramStage stage : assignment.stages()) {
        const StageText text = stageText(stage);
        lines << text.goal << (stage == ProgramStage::PowerCut ? wrappedTaskLines(strictDurabilityText()) : QStringList());
        for (const QString &paragraph : text.rules.isEmpty() ? QStringList() : text.task + QStringList{ruleScoringText()})
            lines << QString() << wrappedTaskLines(paragraph);
        for (qsizetype i = 0; i < text.rules.size(); ++i)
            lines << QString() << numberedRuleTitle(assignment, i) << wrappedTaskLines(text.rules[i], u"   "_s);
    }
    for (const InterfaceText &function : interfaceText(assignment)) {
        lines << QString() << function.heading;
        for (const QString &item : function.items)
            lines << wrappedTaskLines(item, u"  - "_s);
    }
    if (!assignment.schema.isEmpty())
        lines << QString() << StarterText::tr("Schema") + u':' << assignment.schema;
    static const QRegularExpression plainName(uR"(\A[\w.-]+\z)"_s);
    const QString name = fileName.contains(plainName) ? fileName : u"FILE"_s;
    return lines << QString()
                 << StarterText::tr("To test it: %1").arg(u"retrylab test %1 --assignment %2"_s.arg(name, assignment.id));
}

bool isTaken(const QFileInfo &file)
{
    return file.exists() || file.isSymLink();
}

} // namespace

QString starterCode(const Assignment &assignment)
{
    const QStringList header = assignment.stageList.size() > 1
                                   ? QStringList{StarterText::tr("Handles one request."),
                                                 {},
                                                 StarterText::tr("You improve this file in every stage."),
                                                 StarterText::tr("Press F5 to test it.")}
                                   : QStringList();
    return header.isEmpty() ? starterBody(assignment) : withDocstring(header, starterBody(assignment));
}

bool isStarterCode(const QString &text, const Assignment &assignment)
{
    const QString body = withAutocommitComment(afterDocstring(text), {}, {});
    const QString starter = withAutocommitComment(starterBody(assignment), {}, {});
    return body == starter || body == kPreviousStarterBody || body == QString(starter).remove(kNewDurabilityLine.toString());
}

Result<QStringList> writeStarter(const Assignment &assignment, const QString &path)
{
    const QFileInfo file(path), services(file.dir(), u"services.py"_s);
    if (isTaken(file))
        return Error{ErrorCode::FileExists, path, {}};
    if (assignment.service && file.fileName() == services.fileName())
        return Error{ErrorCode::BadArgument, StarterText::tr("services.py is the supplied module. Choose another name."), {}};
    if (const auto written = writeWhole(
            path, withDocstring(taskDocstring(assignment, file.fileName()), starterBody(assignment)).toUtf8());
        !written)
        return written.error();
    if (!assignment.service || isTaken(services))
        return QStringList{path};
    if (const auto written = writeWhole(services.filePath(), embeddedText(u":/runner/retrylab_runner/services.py"_s).toUtf8());
        !written)
        return written.error();
    return QStringList{path, QDir::cleanPath(services.filePath())};
}

} // namespace retrylab

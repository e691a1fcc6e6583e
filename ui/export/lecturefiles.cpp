#include "export/lecturefiles.h"

#include "export/figurefile.h"
#include "support/files/filekind.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

QString answerKeyPath(const QString &worksheetPath)
{
    return worksheetPath.chopped(worksheetPath.endsWith(u".pdf", Qt::CaseInsensitive) ? 4 : 0) + u"-answers.pdf"_s;
}

QString figureFileName(qsizetype number, qsizetype count, const QString &format, const QString &part)
{
    const qsizetype digits = std::max<qsizetype>(2, QString::number(count).size());
    return u"run-%1%2.%3"_s.arg(QString::number(number).rightJustified(digits, u'0'), part.isEmpty() ? part : u'-' + part,
                                format);
}

bool exportsFolder(const QString &kind)
{
    return kind == u"figures" || kind == u"notes";
}

QStringList staleFigures(const QString &folder, const QList<OutputFile> &files)
{
    static const QRegularExpression figureName(uR"(\Arun-([0-9]{2,5})\.(%1)\z)"_s.arg(figureFormats().join(u'|')));
    QSet<QString> current;
    for (const OutputFile &file : files)
        current << QFileInfo(file.path).fileName();
    QSet<qsizetype> widths{2}; // An export pads its numbers, so "run-2024" is a figure only after one such as "run-0001".
    QStringList stale;
    for (const QFileInfo &file : QDir(folder).entryInfoList(QDir::Files, QDir::Name)) {
        const QString number = figureName.match(file.fileName()).captured(1);
        if (number.startsWith(u'0'))
            widths << number.size();
        if (widths.contains(number.size()) && !current.contains(file.fileName()) &&
            kindOfFile(file.filePath()) == FileKind::Other)
            stale << file.filePath();
    }
    return stale;
}

} // namespace retrylab

#pragma once

#include "support/files/atomicwrite.h"
#include "support/programtest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace retrylab {

/// The entries of tests/programs/mutants.json. Each edits one of three correct programs.
inline QList<QJsonObject> allMutants()
{
    QFile file(kTestPrograms + "mutants.json");
    if (!file.open(QIODevice::ReadOnly))
        qFatal("cannot read mutants.json");
    QList<QJsonObject> mutants;
    for (const auto &value : QJsonDocument::fromJson(file.readAll()).array())
        mutants << value.toObject();
    return mutants;
}

inline QString mutantName(const QJsonObject &mutant)
{
    return mutant["program"].toString() + ": " + mutant["name"].toString();
}

/// Writes the edited program into the folder, and returns the command that runs it.
inline QString buildMutant(const QJsonObject &mutant, const QTemporaryDir &folder)
{
    const QString program = mutant["program"].toString();
    QFile original((program == "submit.py" ? kProgramTemplates : kTestPrograms) + program);
    if (!original.open(QIODevice::ReadOnly))
        qFatal("cannot read %s", qPrintable(program));
    QString source = QString::fromUtf8(original.readAll());
    const QJsonArray edits = mutant["edits"].toArray();
    for (const auto &edit : edits) {
        const QString before = edit[0].toString();
        if (source.count(before) != 1)
            qFatal("%s must occur once in %s", qPrintable(before), qPrintable(program));
        source.replace(before, edit[1].toString());
    }
    const QString path = folder.filePath(program);
    if (!writeWhole(path, source.toUtf8()))
        qFatal("cannot write %s", qPrintable(path));
    if (program.endsWith(".py"))
        return "python3 -S " + path;
    compileWithSqlite(path, path + ".out");
    return path + ".out";
}

} // namespace retrylab

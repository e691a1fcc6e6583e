#pragma once

#include "support/classfolder.h"
#include "support/programtest.h"
#include "support/stagesolution.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace retrylab {

/// An entry of tests/programs/scores.json. Each edits the solution that the hints give.
struct ScoredProgram
{
    QString name; ///< For example "outbox: no key".
    QString assignment;
    QString code;
    QString result;
};

inline QList<ScoredProgram> scoredPrograms()
{
    QList<ScoredProgram> all;
    const QJsonArray entries = QJsonDocument::fromJson(bytesOfFile(kTestPrograms + "scores.json")).array();
    for (const auto &value : entries) {
        const QJsonObject entry = value.toObject();
        const QString id = entry["assignment"].toString(), name = id + ": " + entry["name"].toString();
        QString code = id == "handler" ? codeAfterHints(5) : solutionOf(assignmentWithId(id).stages().constFirst());
        const QJsonArray edits = entry["edits"].toArray();
        for (const auto &edit : edits) {
            if (!code.contains(edit[0].toString()))
                qFatal("%s: the solution lacks %s", qPrintable(name), qPrintable(edit[0].toString()));
            code.replace(edit[0].toString(), edit[1].toString());
        }
        all.append({name, id, code, entry["result"].toString()});
    }
    return all;
}

} // namespace retrylab

#include "support/upgrades/lablayoutupgrade.h"

#include <QDataStream>
#include <QJsonDocument>
#include <QString>

namespace retrylab {

/// Up to version 1.3, the layout was a QDataStream. Each release appended values, and reading past the end gives false or 0.
QJsonObject upgradedLabLayout(const QByteArray &stored)
{
    if (stored.startsWith('{'))
        return QJsonDocument::fromJson(stored).object();
    QDataStream in(stored);
    QByteArray unusedSizes;
    bool more = false, code = false, storage = false, hidesGuarantees = false, unusedPanel = false;
    int unusedTextHeight = 0;
    QString language;
    double unusedShare = 0, share = 0;
    in >> unusedSizes >> unusedSizes >> unusedSizes >> more >> unusedPanel >> unusedPanel;
    if (in.status() != QDataStream::Ok)
        return {};
    in >> unusedTextHeight >> code >> language >> unusedPanel >> unusedPanel >> unusedShare;
    in >> hidesGuarantees >> share >> storage;
    return {{QStringLiteral("more"), more},
            {QStringLiteral("code"), code},
            {QStringLiteral("codeLanguage"), language},
            {QStringLiteral("guarantees"), !hidesGuarantees},
            {QStringLiteral("storage"), storage},
            {QStringLiteral("share"), share}};
}

} // namespace retrylab

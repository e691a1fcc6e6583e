#include "pages/designs/designstore.h"

#include "model/design/designfile.h"
#include "support/files/settingsfile.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonValue>
#include <QMultiMap>
#include <QRandomGenerator>

#include <algorithm>

namespace retrylab {

namespace {

QString designSettingsKey(const QString &id)
{
    return QStringLiteral("designs/") + id;
}

} // namespace

bool DesignStore::isIntact(const QByteArray &json)
{
    return readDesign(json) || QJsonDocument::fromJson(json)[u"version"].toDouble() > designFileVersion;
}

QList<Design> DesignStore::load()
{
    m_settings.beginGroup(QStringLiteral("designs"));
    const QStringList ids = m_settings.childKeys();
    m_settings.endGroup();
    QMultiMap<qint64, Design> byNumber;
    for (const QString &id : ids) {
        const qint64 number = id.section(u'-', 1, 1).toInt();
        m_lastNumber = std::max(m_lastNumber, number);
        const QString json = m_settings.value(designSettingsKey(id)).toString();
        if (auto design = readDesign(json.toUtf8())) {
            design->id = id;
            byNumber.insert(number, *design);
            m_lastSeen.insert(id, json);
        } else {
            m_unreadable << QStringLiteral("%1: %2").arg(quotable(id), design.error().text());
        }
    }
    return byNumber.values();
}

QString DesignStore::loadProblem() const
{
    if (m_unreadable.isEmpty())
        return {};
    constexpr qsizetype maxListed = 30;
    return tr("%1 of your designs could not be read. Nothing was deleted: you can repair or remove each entry in %2.")
               .arg(QString::number(m_unreadable.size()), QDir::toNativeSeparators(m_settings.fileName())) +
           u'\n' + m_unreadable.mid(0, maxListed).join(u'\n');
}

Result<> DesignStore::update(const QList<Design> &before, const QList<Design> &after)
{
    m_settings.sync();
    for (const Design &old : before) {
        if (std::none_of(after.begin(), after.end(), [&old](const Design &design) { return design.id == old.id; }))
            replace(old.id, {});
    }
    for (const Design &design : after) {
        if (!before.contains(design))
            replace(design.id, QString::fromUtf8(writeDesign(design)));
    }
    return flushSettings();
}

/// Empty JSON deletes the design.
void DesignStore::replace(const QString &id, const QString &json)
{
    const QString key = designSettingsKey(id), stored = m_settings.value(key).toString();
    if (!stored.isEmpty() && stored != m_lastSeen.value(id) && stored != json)
        m_settings.setValue(designSettingsKey(newId()), stored);
    if (json.isEmpty())
        m_settings.remove(key);
    else
        m_settings.setValue(key, json);
    m_lastSeen.insert(id, json);
}

QString DesignStore::newId()
{
    return QStringLiteral("own-%1-%2").arg(++m_lastNumber).arg(QRandomGenerator::system()->generate(), 0, 16);
}

} // namespace retrylab

#pragma once

#include <QImage>
#include <QStringList>

class QAction;

namespace retrylab {

/// The pages for one kind of reader, as file names in resources/docs.
struct ManualSection
{
    QString title;
    QStringList pages;
};

QList<ManualSection> manualSections();
/// The pages of all sections.
QStringList manualPages();
/// The Markdown of a page in the current language, or in English if it has no translation.
QString manualPage(const QString &name);
/// The picture to which a page refers, such as "../pictures/en/duplicate.png"; null if there is none.
QImage manualPicture(const QString &link);
/// A Markdown page that lists the shortcuts of these actions.
QString shortcutsPage(const QList<const QAction *> &actions);
/// The link fragment for a heading, by GitHub's rule: "Power cuts" becomes "power-cuts".
QString headingAnchor(const QString &heading);

} // namespace retrylab

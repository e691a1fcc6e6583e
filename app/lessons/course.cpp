#include "lessons/course.h"

#include "i18n/language.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace retrylab {

namespace {

QByteArray courseFile(const QString &name)
{
    QFile file(QStringLiteral(":/course/") + name);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
}

/// course.json lists the units. Each language's file has one "# Title" section per unit, in the same order.
Course readCourse()
{
    const QJsonObject json = QJsonDocument::fromJson(courseFile(QStringLiteral("course.json"))).object();
    Course course{{}, json[u"chapterExercises"].toVariant().toStringList()};
    for (const QJsonValue lessons : json[u"units"].toArray()) {
        CourseUnit &unit = course.units.emplaceBack();
        unit.lessons = lessons.toVariant().toStringList();
        unit.recap.id = QStringLiteral("recap-%1").arg(course.units.size());
    }
    for (const QString &language : Language::all()) {
        const QString text = u'\n' + QString::fromUtf8(courseFile(language + QStringLiteral(".md")));
        QStringList sections = text.split(QStringLiteral("\n# "), Qt::SkipEmptyParts);
        sections.resize(course.units.size());
        for (qsizetype i = 0; i < sections.size(); ++i) {
            Prose &prose = course.units[i].recap.prose[language];
            prose.title = sections[i].section(u'\n', 0, 0);
            prose.before = sections[i].section(u'\n', 1);
        }
    }
    return course;
}

} // namespace

const Course &builtInCourse()
{
    static const Course course = readCourse();
    return course;
}

} // namespace retrylab

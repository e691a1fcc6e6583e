#include "course/lessons/course.h"

#include "course/lessons/lessonreader.h"
#include "course/lessons/reviews.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace retrylab {

namespace {

QByteArray courseFile(const QString &name)
{
    QFile file(QStringLiteral(":/course/") + name);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
}

/// Each language's file has one "# Title" section per entry of a list in course.json, in the same order.
QList<CourseText> readCourseTexts(const QString &prefix, qsizetype count)
{
    QList<CourseText> texts(count);
    for (const QString &language : Language::all()) {
        const QString text = u'\n' + QString::fromUtf8(courseFile(prefix + language + QStringLiteral(".md")));
        const QStringList sections = text.split(QStringLiteral("\n# "), Qt::SkipEmptyParts);
        for (qsizetype i = 0; i < count; ++i) {
            texts[i].titles[language] = sections.value(i).section(u'\n', 0, 0);
            texts[i].bodies[language] = sections.value(i).section(u'\n', 1);
        }
    }
    return texts;
}

QList<CoursePart> readCourseCore(const QJsonArray &json, int firstSittingParts)
{
    QList<CoursePart> parts;
    for (const CourseText &text : readCourseTexts(QStringLiteral("core-"), json.size())) {
        QList<CourseItem> items;
        for (const QJsonValue item : json[parts.size()].toArray())
            items.append({item[u"id"].toString(), item[u"minutes"].toInt(), item[u"replaces"].toVariant().toStringList()});
        parts.append({items, text, parts.size() < firstSittingParts ? 1 : 2});
    }
    return parts;
}

QList<CourseUnit> readCourseUnits(const QJsonArray &json)
{
    QList<CourseUnit> units;
    for (const CourseText &text : readCourseTexts({}, json.size())) {
        CourseUnit &unit = units.emplaceBack();
        unit.lessons = json[units.size() - 1].toVariant().toStringList();
        unit.recap.id = QStringLiteral("recap-%1").arg(units.size());
        for (const QString &language : Language::all()) {
            unit.recap.prose[language].title = text.titles[language];
            unit.recap.prose[language].before = text.bodies[language];
        }
    }
    return units;
}

Course readCourse()
{
    const QJsonObject json = QJsonDocument::fromJson(courseFile(QStringLiteral("course.json"))).object();
    const QJsonArray listed = json[u"stages"].toArray();
    QList<CourseStage> stages;
    for (const CourseText &text : readCourseTexts(QStringLiteral("stages-"), listed.size())) {
        const QJsonValue stage = listed[stages.size()];
        stages.append({stage[u"id"].toString(), stage[u"assignment"].toString(), stage[u"number"].toInt(), text});
    }
    return {readCourseCore(json[u"core"].toArray(), json[u"firstSittingParts"].toInt()), stages,
            readCourseUnits(json[u"units"].toArray()), json[u"wasOptional"].toVariant().toStringList(),
            readCourseTexts(QStringLiteral("recap-"), 1).constFirst()};
}

} // namespace

QString CourseText::title() const
{
    return titles.value(Language::current());
}

QString CourseText::body() const
{
    return bodies.value(Language::current());
}

QList<CourseItem> Course::coreItems() const
{
    QList<CourseItem> items;
    for (const CoursePart &part : core)
        items += part.items;
    return items;
}

int Course::minutesOf(int sitting) const
{
    int minutes = 0;
    for (const CoursePart &part : core) {
        for (const CourseItem &item : part.items)
            minutes += part.sitting == sitting ? item.minutes : 0;
    }
    return minutes;
}

QStringList Course::practiceOf(const CourseUnit &unit) const
{
    QStringList ids = unit.lessons;
    for (const CourseItem &item : coreItems())
        ids.removeOne(item.id);
    return ids;
}

QStringList Course::furtherReviews() const
{
    CourseUnit all;
    for (const Lesson &review : reviewLessons())
        all.lessons << review.id;
    return practiceOf(all);
}

QStringList Course::order() const
{
    QStringList ids;
    for (const CourseItem &item : coreItems())
        ids << item.id;
    for (const CourseUnit &unit : units)
        ids += practiceOf(unit);
    return ids + furtherReviews();
}

const CourseStage *Course::stage(const QString &id) const
{
    const auto found = std::ranges::find(stages, id, &CourseStage::id);
    return found == stages.end() ? nullptr : &*found;
}

QStringList Course::assignments() const
{
    QStringList ids;
    for (const CourseStage &one : stages)
        ids << one.assignment;
    ids.removeDuplicates();
    return ids;
}

QList<CourseStage> Course::stagesOf(const QString &assignment) const
{
    QList<CourseStage> own = stages;
    own.removeIf([&assignment](const CourseStage &one) { return one.assignment != assignment; });
    return own;
}

QString Course::stageTitle(const CourseStage &stage) const
{
    if (stage.number == 0)
        return LessonText::tr("Assignment: %1").arg(stage.text.title());
    return (stage.assignment == kHandlerAssignmentId ? LessonText::tr("Stage %1: %2")
                                                     : LessonText::tr("Warm-up for stage %1: %2"))
        .arg(QString::number(stage.number), stage.text.title());
}

const Course &builtInCourse()
{
    static const Course course = readCourse();
    return course;
}

QList<Lesson> courseLessons()
{
    return readLessons(builtInLessons()).lessons + reviewLessons();
}

QList<Lesson> inCourseOrder(QList<Lesson> lessons)
{
    static const QStringList order = builtInCourse().order();
    std::ranges::stable_sort(lessons, [](const Lesson &a, const Lesson &b) { return order.indexOf(a.id) < order.indexOf(b.id); });
    return lessons;
}

} // namespace retrylab

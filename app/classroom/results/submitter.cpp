#include "classroom/results/submitter.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

struct PlatformName
{
    Submitter submitter; ///< For Blackboard, the ID is "title_user" until the two are separated.
    QString text;
};

QRegularExpressionMatch matchBlackboardName(const QString &name)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"(^(?<id>.+?)_attempt_(?<upload>\d{4}(?:-\d\d){5})(?:(?<receipt>\.txt)|_(?<file>.*))?$)"));
    QRegularExpressionMatch match = pattern.match(name);
    return match.captured(u"id").contains(u'_') ? match : QRegularExpressionMatch();
}

/// The outermost match counts, because a student can give any name to a file inside a zip file. Canvas comes last, because
/// its pattern also matches names that the other two give to files and downloads.
PlatformName platformNameIn(const QString &path)
{
    static const QRegularExpression moodle(
        QStringLiteral(R"(^(?<name>.*?)_(?<id>\d+)_assignsubmission_[a-z]+(?:_(?<file>.*))?$)"));
    static const QString canvasUpload = QStringLiteral(R"((?:(?<upload>[1-9]\d{0,19})_|(?=(?:text|link)\.html$))(?<file>.+)$)");
    static const QRegularExpression canvas(QStringLiteral(R"(^(?<name>.*?)_(?:(?:LATE|late)_)?(?<id>[1-9]\d*)_)") + canvasUpload);
    static const QRegularExpression anonymousCanvas(QStringLiteral(R"(^(?:(?:LATE|late)_)?(?<name>anon_(?<id>[A-Za-z\d]{5}))_)") +
                                                    canvasUpload);
    const QStringList parts = path.normalized(QString::NormalizationForm_C).split(u'/');
    const auto found = [&parts](LearningPlatform platform, const QRegularExpressionMatch &match, qsizetype depth) {
        Submitter submitter;
        submitter.platform = platform;
        submitter.name = match.captured(u"name");
        submitter.id = match.captured(u"id");
        submitter.key = QStringLiteral("%1/%2/%3")
                            .arg(QString::number(int(platform)), submitter.name.toCaseFolded(), submitter.id);
        submitter.fileName = match.captured(u"file");
        submitter.upload = match.captured(u"upload").rightJustified(20, u'0');
        submitter.folder = parts.first(depth).join(u'/');
        submitter.depth = depth;
        if (platform == LearningPlatform::Moodle) {
            // The importer splits the name at underscores. Before Moodle 4.1, it needs a trailing one, as its downloads have.
            submitter.moodleFolder = QStringLiteral("%1_%2_assignsubmission_file%3")
                                         .arg(
                                             submitter.name.left(50).replace(
                                                 QRegularExpression(QStringLiteral(R"([_<>:"\\|?*\p{C}])")), QStringLiteral(" ")),
                                             submitter.id, match.hasCaptured(u"file") ? u"_" : u"");
        }
        return PlatformName{submitter, parts[depth]};
    };
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const auto asMoodle = moodle.match(parts[i]), asBlackboard = matchBlackboardName(parts[i]);
        if (asMoodle.hasMatch() && (!asBlackboard.hasMatch() || asMoodle.capturedEnd(u"id") < asBlackboard.capturedEnd(u"id")))
            return found(LearningPlatform::Moodle, asMoodle, i);
        if (asBlackboard.hasMatch())
            return found(LearningPlatform::Blackboard, asBlackboard, i);
    }
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const bool isFile = i + 1 == parts.size() || parts[i].endsWith(u".zip", Qt::CaseInsensitive);
        if (const auto match = anonymousCanvas.match(parts[i]); isFile && match.hasMatch())
            return found(LearningPlatform::AnonymousCanvas, match, i);
        if (const auto match = canvas.match(parts[i]); isFile && match.hasMatch())
            return found(LearningPlatform::Canvas, match, i);
    }
    return {};
}

/// A folder from Canvas has several names and user IDs, and never repeats a file ID.
void judgeCanvasNames(const QList<PlatformName *> &names)
{
    struct Variety
    {
        QSet<QString> names, ids;
    };
    QHash<QString, Variety> folders;
    QHash<QString, QString> uploads;
    QSet<QString> certain, repeated;
    for (const PlatformName *name : names) {
        const Submitter &submitter = name->submitter;
        folders[submitter.folder].names << submitter.name.toCaseFolded();
        folders[submitter.folder].ids << submitter.id;
        const QString upload = submitter.key + u'/' + submitter.upload;
        if (uploads.value(upload, name->text) != name->text)
            repeated << submitter.key;
        uploads.insert(upload, name->text);
    }
    for (const PlatformName *name : names) {
        if (const Variety &variety = folders[name->submitter.folder]; variety.names.size() > 1 && variety.ids.size() > 1)
            certain << name->submitter.key;
    }
    for (PlatformName *name : names)
        name->submitter.isCertain = certain.contains(name->submitter.key) && !repeated.contains(name->submitter.key);
}

/// Titles and user names can both contain underscores. A receipt names the user; otherwise the title is what all names share.
void separateBlackboardUsers(const QList<PlatformName *> &names, const QHash<QString, QString> &receipts)
{
    static const QRegularExpression heading(QStringLiteral(R"(^[^:]*:(.*)\(([^()]+)\)\s*$)")); // "Name: Ada Lovelace (ada)"
    QHash<QString, std::pair<QString, QString>> users;                                         // User name and full name.
    for (auto receipt = receipts.cbegin(); receipt != receipts.cend(); ++receipt) {
        const QString id = platformNameIn(receipt.key()).submitter.id;
        const auto match = heading.match(receipt->normalized(QString::NormalizationForm_C));
        if (match.hasMatch() && id.endsWith(u'_' + match.captured(2)))
            users.insert(id, {match.captured(2), match.captured(1).simplified()});
    }
    QString title = names.isEmpty() ? QString() : names.first()->submitter.id;
    for (const PlatformName *name : names) {
        const QString &id = name->submitter.id;
        title.truncate(std::mismatch(title.cbegin(), title.cend(), id.cbegin(), id.cend() - 1).first - title.cbegin());
    }
    title.truncate(title.lastIndexOf(u'_') + 1);
    for (PlatformName *name : names) {
        Submitter &submitter = name->submitter;
        const auto [user, fullName] = users.value(submitter.id, {submitter.id.mid(title.size()), {}});
        const bool isSeparated = user != submitter.id;
        submitter.id = user;
        submitter.key = QStringLiteral("blackboard/") + user;
        submitter.name = !fullName.isEmpty() ? fullName : isSeparated ? user : user.section(u'_', 1);
    }
}

} // namespace

QString Submitter::otherCanvasId() const
{
    static const QRegularExpression fileId(QStringLiteral(R"(^[1-9]\d*_.)")), padding(QStringLiteral("^0+"));
    return platform == LearningPlatform::Canvas && id.size() < 3 && fileName.contains(fileId) ? QString(upload).remove(padding)
                                                                                              : QString();
}

bool isHiddenName(const QString &name)
{
    return name.startsWith(u'.') && !name.contains(u"_assignsubmission_");
}

bool isReceipt(const QString &path)
{
    return !matchBlackboardName(path.section(u'/', -1)).captured(u"receipt").isEmpty();
}

QList<Submitter> submittersOf(const QStringList &paths, const QHash<QString, QString> &receipts)
{
    QList<PlatformName> names;
    for (const QString &path : paths)
        names << platformNameIn(path);
    QList<PlatformName *> canvas, blackboard;
    for (PlatformName &name : names) {
        if (name.submitter.platform == LearningPlatform::Canvas)
            canvas << &name;
        else if (name.submitter.platform == LearningPlatform::Blackboard)
            blackboard << &name;
    }
    judgeCanvasNames(canvas);
    separateBlackboardUsers(blackboard, receipts);
    QList<Submitter> submitters;
    for (PlatformName &name : names) {
        if (name.submitter.name.isEmpty())
            name.submitter.name = name.submitter.id;
        submitters << name.submitter;
    }
    return submitters;
}

} // namespace retrylab

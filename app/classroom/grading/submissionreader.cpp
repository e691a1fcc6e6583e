#include "classroom/grading/submissionreader.h"

#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/feedbackmanifest.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/handinprogram.h"
#include "classroom/grading/mainfile.h"
#include "classroom/results/classfiles.h"
#include "classroom/results/ziparchive.h"
#include "handlers/assignments/assignments.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSubmittedFileMegabytes = 1;

/// A file of the download. It can also be a mere sign that a student exists, such as a receipt or an empty folder.
struct DownloadEntry
{
    ClassFile file;
    QStringList parts;        ///< The components of the path, without empty ones, "." and "..".
    bool isIrregular = false; ///< The path is absolute or contains "..".
    bool isEmptyFolder = false;
    HandInClaim claim = {}; ///< Empty unless the file is the code from a hand-in.

    bool startsOutside() const { return file.path.startsWith(u'/') || file.path.startsWith(u"../"); }
    bool isInFolder() const { return parts.size() > 1 || isEmptyFolder; }
    bool hasData() const { return file.problem.isEmpty() && !isEmptyFolder && !isReceipt(file.path); }
};
using DownloadEntries = QList<DownloadEntry>;

Result<QByteArray> submittedContent(const QByteArray &content, const Assignment &assignment)
{
    if (const auto handIn = isFeedbackPage(content) ? std::nullopt : packedHandIn(content, assignment.id))
        return *handIn;
    if (content.startsWith(
            "%PDF-")) // A report would only use up the memory limit of the class. The digest shows when it changes.
        return "%PDF-" + QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex();
    if (isFeedbackPage(content))
        return content.left(feedbackPageHeaderSize);
    if (content.size() <= kSubmittedFileMegabytes * 1'000'000)
        return content;
    return Error{
        ErrorCode::BadArgument, ProgramText::tr("The file exceeds the limit of %1 MB.").arg(kSubmittedFileMegabytes), {}};
}

QStringList regularPartsOf(const QString &path)
{
    QStringList parts = path.split(u'/', Qt::SkipEmptyParts);
    parts.removeIf([](const QString &part) { return part == u"." || part == u".."; });
    return parts;
}

/// Hidden files, caches and virtual environments.
bool isToolFile(const QStringList &parts)
{
    return std::ranges::any_of(parts, [](const QString &part) {
        return isHiddenName(part) || part == u"__pycache__" || part == u"venv" || part == u"site-packages";
    });
}

/// What a teacher or a platform keeps next to the submissions, including the output of an earlier run.
bool isCourseFile(const DownloadEntry &entry)
{
    static const QRegularExpression pattern(
        uR"(^(?:(?:readme|license|grades?|requirements|makefile|feedback)(?:\.\w+)?|index\.html?|.*\.(?:csv|tsv|json|xlsx?|log))$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return entry.parts.size() == 1 && !entry.file.submitter.isKnown() && entry.parts.constFirst().contains(pattern) &&
           !isSourceFile(entry.file.path);
}

bool isFeedbackManifest(const QStringList &parts)
{
    return !parts.isEmpty() && parts.constLast() == FeedbackManifest::fileName;
}

/// Leaves out what grading has written into the download. A feedback folder goes as a whole, unless it also has programs.
void removeFeedback(DownloadEntries &entries)
{
    QSet<QStringList> feedbackFolders, gradebookCopies;
    for (const DownloadEntry &entry : std::as_const(entries)) {
        const QStringList folder = entry.parts.mid(0, entry.parts.size() - 1);
        if (isFeedbackPage(entry.file.data)) // Up to 1.3, there was no manifest.
            gradebookCopies << folder + QStringList{FeedbackFolder::gradebookName.toString()};
        if (isFeedbackManifest(entry.parts) && !folder.isEmpty() && !entry.file.submitter.isKnown())
            feedbackFolders << folder;
    }
    entries.removeIf(
        [&](const DownloadEntry &entry) { return isFeedbackPage(entry.file.data) || gradebookCopies.contains(entry.parts); });
    for (const QStringList &folder : std::as_const(feedbackFolders)) {
        const auto isInside = [&folder](const DownloadEntry &entry) { return entry.parts.mid(0, folder.size()) == folder; };
        const auto isProgramInside = [&](const DownloadEntry &entry) { return isInside(entry) && isSourceFile(entry.file.path); };
        if (std::ranges::none_of(entries, isProgramInside))
            entries.removeIf(isInside);
    }
}

DownloadEntries entriesOf(const ClassDownload &download)
{
    DownloadEntries entries;
    QSet<QString> foldersWithFiles;
    for (ClassFile file : download.files) {
        const HandInClaim claim = unpackHandIn(file).value_or(HandInClaim());
        const QStringList parts = regularPartsOf(file.path);
        if (isToolFile(parts) && !isFeedbackManifest(parts)) // A folder with nothing else counts as empty.
            continue;
        for (qsizetype size = 1; size <= parts.size(); ++size)
            foldersWithFiles << parts.first(size).join(u'/');
        entries.append({file, parts, file.path.startsWith(u'/') || file.path.split(u'/').contains(u".."_s), false, claim});
    }
    qsizetype position = 0; // Negative, to differ from those of the files.
    for (const QString &folder : download.folders) {
        const ClassFile file{folder, {}, {}, submittersOf({folder + u'/'}, {}).constFirst(), {}, --position};
        if (const QStringList parts = regularPartsOf(folder); !foldersWithFiles.contains(parts.join(u'/')))
            entries.append({file, parts, false, true});
    }
    removeFeedback(entries);
    entries.removeIf([](const DownloadEntry &entry) { return entry.parts.isEmpty() || isToolFile(entry.parts); });
    return entries;
}

QList<SubmittedFile> filesOf(const DownloadEntries &entries)
{
    QList<SubmittedFile> files;
    for (const DownloadEntry &entry : entries) {
        if (entry.hasData())
            files.append({entry.parts.join(u'/'), entry.file.data});
    }
    return files;
}

/// Removes one level of folders if a single folder holds the whole class. Returns whether it did.
bool removeClassFolder(DownloadEntries &entries)
{
    entries.removeIf(isCourseFile);
    const bool areAllOutside = std::ranges::all_of(entries, &DownloadEntry::startsOutside);
    QSet<QString> folders;
    DownloadEntries inside, outside;
    for (DownloadEntry entry : std::as_const(entries)) {
        if (const Submitter &submitter = entry.file.submitter;
            submitter.isKnown() && entry.parts.constFirst() == entry.file.path.section(u'/', submitter.depth, submitter.depth))
            return false; // A platform's name is never that of a wrapping folder.
        const bool isStray = entry.startsOutside() && !areAllOutside;
        if (!isStray && entry.isInFolder()) {
            folders << entry.parts.takeFirst();
            if (!entry.parts.isEmpty())
                inside << entry;
        } else if (!isStray && (isSourceFile(entry.file.path) || isZipName(entry.file.path))) {
            return false;
        } else {
            outside << entry;
        }
    }
    const QList<SubmittedFile> files = filesOf(inside);
    const auto programs = std::ranges::count_if(files, isSourceFile, &SubmittedFile::path);
    if (folders.size() != 1 || inside.isEmpty() || isSingleProgram(files) || (!outside.isEmpty() && programs < 2))
        return false;
    entries = inside + outside;
    return true;
}

/// The files that a student uploaded together: a folder, a zip file, or a single file.
struct Upload
{
    QString time; ///< See Submitter::upload.
    bool isBundle = false;
    DownloadEntries entries = {}; ///< With the student's own names.
};

/// Blackboard dates each attempt. Canvas only numbers the files, and Moodle keeps only the last attempt.
bool isDatedUpload(const QString &time)
{
    return time.contains(u'-');
}

/// The path that the student chose, without the platform's prefix and Canvas's resubmission suffix.
QStringList ownPartsOf(const ClassFile &file)
{
    static const QRegularExpression canvasUpload(u"^0*[1-9]\\d*$"_s), resubmission(uR"((?<=.)-\d{1,2}(?=(?:\.\w+)?$))"_s);
    QString name = file.submitter.fileName;
    if (file.submitter.upload.contains(canvasUpload))
        name.remove(resubmission);
    return regularPartsOf(name + u'/' + file.path.section(u'/', file.submitter.depth + 1));
}

/// Removes the folders and zip files that wrap all of an upload's programs.
void removeCommonFolders(DownloadEntries &entries)
{
    for (;;) {
        QSet<QString> folders;
        for (const DownloadEntry &entry : std::as_const(entries)) {
            if (isSourceFile(entry.file.path) || entry.parts.constLast().compare(u"Makefile", Qt::CaseInsensitive) == 0 ||
                entry.parts.constLast().endsWith(u".toml"))
                folders << (entry.parts.size() > 1 ? entry.parts.constFirst() : QString());
        }
        if (folders.size() != 1 || folders.contains(QString()))
            return;
        for (DownloadEntry &entry : entries) {
            if (entry.parts.size() > 1 && folders.contains(entry.parts.constFirst()))
                entry.parts.removeFirst();
        }
    }
}

struct StudentUploads
{
    QString name;
    QString id;
    QString moodleFolder;
    QMap<QString, Upload> uploads; ///< By time.
    HandInClaim handIn;            ///< Set if the name was taken from it.
    LearningPlatform platform = LearningPlatform::None;
    QString platformName;
    QSet<QString> otherCanvasIds; ///< Of each file.
    qsizetype position = std::numeric_limits<qsizetype>::max();

    void add(const QString &time, DownloadEntry entry, const QStringList &ownParts)
    {
        position = std::min(position, entry.file.position);
        Upload &upload = uploads[time];
        upload.time = time;
        upload.isBundle |= isDatedUpload(time) || ownParts.size() > 1;
        entry.parts = ownParts.isEmpty() ? entry.parts.last(1) : ownParts;
        if (entry.isIrregular) // It must not replace a file that really has this name.
            upload.entries.prepend(entry);
        else
            upload.entries.append(entry);
    }
};

/// A later upload replaces files of the same name and keeps the others.
Submission submissionOf(const StudentUploads &student)
{
    Submission submission{.student = student.name,
                          .id = student.id,
                          .moodleFolder = student.moodleFolder,
                          .platform = student.platform,
                          .platformName = student.platformName,
                          .otherCanvasId = student.otherCanvasIds.size() == 1 ? *student.otherCanvasIds.cbegin() : QString(),
                          .position = student.position};
    int attempt = 0;
    bool followsBundle = false;
    for (Upload upload : student.uploads) {
        attempt += std::exchange(followsBundle, upload.isBundle) || upload.isBundle ? 1 : 0;
        removeCommonFolders(upload.entries);
        for (const DownloadEntry &entry : std::as_const(upload.entries)) {
            const QString path = entry.parts.join(u'/');
            submission.files.removeIf([&path](const SubmittedFile &file) { return file.path == path; });
            submission.unreadable.removeIf([&path](const Submission::UnreadableFile &file) { return file.name == path; });
            if (entry.hasData())
                submission.files.append({path, entry.file.data, attempt, entry.claim.stages});
            else if (!entry.file.problem.isEmpty())
                submission.unreadable.append({path, entry.file.problem, entry.file.checksum});
        }
    }
    return submission;
}

void addPlatformEntry(StudentUploads &student, const DownloadEntry &entry)
{
    const Submitter &submitter = entry.file.submitter;
    student.name = student.platformName = submitter.name;
    student.id = submitter.id;
    student.moodleFolder = submitter.moodleFolder;
    student.platform = submitter.platform;
    student.otherCanvasIds << submitter.otherCanvasId();
    student.add(submitter.upload, entry, ownPartsOf(entry.file));
}

/// The reader is never certain of Canvas's names in a download with only one student. Canvas never repeats a student's file
/// name, so "lab_3_2026001_client.py" and "lab_3_2026002_client.py" are two students.
bool isOneCanvasStudent(const DownloadEntries &entries, const QStringList &programNames)
{
    StudentUploads student;
    QHash<QString, QString> uploadsByName;
    for (const DownloadEntry &entry : entries) {
        const Submitter &submitter = entry.file.submitter, &first = entries.constFirst().file.submitter;
        if (!submitter.isKnown() || submitter.key != first.key || submitter.folder != first.folder ||
            uploadsByName.value(submitter.fileName, submitter.upload) != submitter.upload)
            return false;
        uploadsByName.insert(submitter.fileName, submitter.upload);
        addPlatformEntry(student, entry);
    }
    const QList<SubmittedFile> files = submissionOf(student).files;
    return isSingleProgram(files) || std::ranges::any_of(files, [&programNames](const SubmittedFile &file) {
               return programNames.contains(runnablePath(file.path, true), Qt::CaseInsensitive);
           });
}

QMap<QString, StudentUploads> groupByStudent(DownloadEntries entries, const QString &downloadName,
                                             const QStringList &programNames)
{
    entries.removeIf(isCourseFile);
    const bool trustsNames = isOneCanvasStudent(entries, programNames);
    const auto isNamedByPlatform = [trustsNames](const DownloadEntry &entry) {
        return entry.file.submitter.isKnown() && (entry.file.submitter.isCertain || trustsNames);
    };
    const bool isOneStudent = std::ranges::none_of(entries, isNamedByPlatform) &&
                              !std::ranges::any_of(entries, &DownloadEntry::isInFolder) &&
                              std::ranges::all_of(entries, &DownloadEntry::hasData) && isSingleProgram(filesOf(entries));
    while (!isOneStudent && removeClassFolder(entries)) {}
    QMap<QString, StudentUploads> students;
    for (const DownloadEntry &entry : std::as_const(entries)) {
        if (isNamedByPlatform(entry)) {
            addPlatformEntry(students[entry.file.submitter.key], entry);
            continue;
        }
        const QString &top = entry.parts.constFirst();
        const QString name = isOneStudent                            ? downloadName
                             : entry.isInFolder() && !isZipName(top) ? top
                                                                     : QFileInfo(top).completeBaseName();
        StudentUploads &student = students[u'/' + name];
        if (student.name.isEmpty())
            student.name = name;
        static const QRegularExpression defaultGroup(uR"((?:^|/)([^_/]+)_assignsubmission_file[_/])"_s); // It has no ID.
        student.platformName = defaultGroup.match(entry.file.path).captured(1);
        if (!entry.isInFolder() && !entry.claim.name.isEmpty()) { // As in the class results.
            student.name = entry.claim.name;
            student.handIn = entry.claim;
        }
        student.add(entry.parts.size() > 1 ? u"/"_s : QString(), entry, entry.parts.sliced(1));
    }
    return students;
}

/// Students with the same name get their platform's ID, or else a number.
QList<Submission> withUniqueNames(const QMap<QString, StudentUploads> &students)
{
    constexpr qsizetype kLongestName = 100;
    QMap<QString, int> counts;
    QMap<QString, QList<QDateTime>> handInTimes;
    for (const StudentUploads &student : students) {
        ++counts[student.name];
        if (!student.handIn.name.isEmpty())
            handInTimes[student.name] << student.handIn.saved;
    }
    QList<Submission> submissions;
    QSet<QString> used;
    for (const StudentUploads &student : students) {
        const QString name = inOneLine(student.name, kLongestName);
        QString unique = counts[student.name] > 1 && !student.id.isEmpty() ? u"%1 (%2)"_s.arg(name, inOneLine(student.id)) : name;
        for (int number = 2; used.contains(unique); ++number)
            unique = u"%1 (%2)"_s.arg(name, QString::number(number));
        used << unique;
        submissions << submissionOf(student);
        submissions.last().student = unique;
        if (const QList<QDateTime> times = handInTimes.value(student.handIn.name); times.size() > 1)
            submissions.last().ambiguous = Submission::AmbiguousHandIn{student.handIn.file,
                                                                       student.handIn.saved == std::ranges::max(times)};
    }
    std::ranges::stable_sort(submissions, [](const Submission &a, const Submission &b) {
        return std::tuple(a.student.toCaseFolded(), a.student) < std::tuple(b.student.toCaseFolded(), b.student);
    });
    return submissions;
}

/// Version 1.1 did not recognise a single student's download from Canvas by the file names of the other assignments, and took
/// each file for a student.
void linkFormerSubmission(Submission &submission, const QList<Submission> &formerSubmissions, const Assignment &assignment)
{
    const QString named = findFileNamed(submission.files, assignment.fileName);
    const auto main = std::ranges::find(
        submission.files, named.isEmpty() ? mainFileCandidates(submission.files, {}).value(0) : named, &SubmittedFile::path);
    for (const Submission &former : formerSubmissions) {
        if (main != submission.files.end() && former.platform == LearningPlatform::None &&
            std::ranges::count(former.files, main->data, &SubmittedFile::data) > 0)
            submission.aliases.push_back(former);
    }
}

QList<Submission> submissionsOf(const DownloadEntries &entries, const QString &downloadName, const Assignment &assignment)
{
    QStringList programNames;
    for (const Assignment *any : assignments())
        programNames << any->fileName;
    QList<Submission> submissions = withUniqueNames(groupByStudent(entries, downloadName, programNames));
    if (submissions.size() == 1 && submissions.constFirst().platform == LearningPlatform::Canvas)
        linkFormerSubmission(submissions.first(), withUniqueNames(groupByStudent(entries, downloadName, {})), assignment);
    return submissions;
}

Result<ClassSubmissions> readSubmissionsAs(NameEncoding encoding, const QString &path, const std::stop_token &stop,
                                           const Assignment &assignment)
{
    auto download = readClassFiles(
        path, [&assignment](const QByteArray &content) { return submittedContent(content, assignment); }, stop, encoding);
    if (!download)
        return download.error();
    download->files.removeIf([&assignment](const ClassFile &file) {
        static const QRegularExpression supplied(uR"((?:^|[/_])services(?:-\d+)?\.py$)"_s);
        return assignment.service && file.path.contains(supplied) && file.data.contains("class KeyConflict");
    });
    const QFileInfo info(QDir(path).absolutePath());
    const QString name = info.isDir() ? info.fileName() : info.completeBaseName();
    if (const Submitter owner = submittersOf({name + u'/'}, {}).constFirst();
        !owner.moodleFolder.isEmpty() && isFolderOrZip(path)) {
        download->folders = QStringList{name}; // It is one student's part of a download.
        for (ClassFile &file : download->files) {
            file.path.prepend(name + u'/');
            file.submitter = owner;
        }
    }
    return ClassSubmissions{submissionsOf(entriesOf(*download), name, assignment), download->undecodedNames};
}

/// A few Korean names are also valid UTF-8: 홍창 is "ȫâ". Up to 1.3, they were read as Korean.
void addKoreanAlias(Submission &submission)
{
    Submission alias = submission;
    alias.student = decodePath(submission.student.toUtf8(), NameEncoding::Cp949);
    alias.platformName = decodePath(submission.platformName.toUtf8(), NameEncoding::Cp949);
    if (alias.student != submission.student)
        submission.aliases.push_back(alias);
}

void addAliases(QList<Submission> &submissions, const QList<Submission> &aliases)
{
    for (Submission &submission : submissions) {
        if (const auto alias = std::ranges::find(aliases, submission.position, &Submission::position); alias != aliases.end())
            submission.aliases.push_back(*alias);
    }
}

} // namespace

Result<ClassSubmissions> readSubmissions(const QString &path, const std::stop_token &stop, const Assignment &assignment,
                                         NameEncoding encoding)
{
    auto found = readSubmissionsAs(encoding, path, stop, assignment);
    if (!found)
        return found;
    std::ranges::for_each(found->submissions, addKoreanAlias);
    for (const NameEncoding other : kNameEncodings) {
        if (other == encoding || found->undecodedNames.samples.isEmpty())
            continue;
        if (const auto aliases = readSubmissionsAs(other, path, stop, assignment))
            addAliases(found->submissions, aliases->submissions);
    }
    return found;
}

} // namespace retrylab

#include "classroom/results/classfiles.h"

#include "classroom/results/systemfiles.h"
#include "classroom/results/ziparchive.h"
#include "course/progress/handinfile.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include <zlib.h>

namespace retrylab {

namespace {

namespace fs = std::filesystem;

constexpr qsizetype kClassMegabyte = 1'000'000;
constexpr qsizetype kClassFileLimit = 10'000;
constexpr qsizetype kClassEntryLimit = 3 * kClassFileLimit;       ///< Files, folders and system files.
constexpr qsizetype kClassExtractionLimit = 500 * kClassMegabyte; ///< All zip files together.
constexpr qsizetype kClassDataLimit = 100 * kClassMegabyte;       ///< What the filter keeps of all files together.
constexpr int kZipDepthLimit = 3;
// A zip file inside another gets only a share, so that one learner cannot use up the limits of the class.
constexpr qsizetype kInnerZipFileLimit = 1'000;
constexpr qsizetype kInnerZipSizeLimit = 100 * kClassMegabyte;

Error classFileError(const QString &reason)
{
    return {ErrorCode::BadArgument, reason, {}};
}

Error tooManyClassFiles()
{
    return classFileError(LessonText::tr("The limit of %L1 files (%L2 with folders) is exceeded. Collect fewer files at a time.")
                              .arg(kClassFileLimit)
                              .arg(kClassEntryLimit));
}

Error oversizedClassFile()
{
    return classFileError(LessonText::tr("The file exceeds the limit of %1 MB for a hand-in (%2 MB for a nested zip file).")
                              .arg(kHandInSizeLimit / kClassMegabyte)
                              .arg(kInnerZipSizeLimit / kClassMegabyte));
}

Error oversizedInnerZip()
{
    return classFileError(LessonText::tr("A nested zip file is limited to %L1 files and %2 MB. Extract it first.")
                              .arg(kInnerZipFileLimit)
                              .arg(kInnerZipSizeLimit / kClassMegabyte));
}

Error unreadableClassFile(const std::error_code &cause = {errno, std::generic_category()})
{
    if (cause == std::errc::permission_denied)
        return classFileError(LessonText::tr("It cannot be read. Check its permissions."));
    return classFileError(LessonText::tr("It cannot be read: %1.").arg(QString::fromLocal8Bit(cause.message().c_str())));
}

// QDir and QFile cannot list or open a file whose name is not valid UTF-8, hence std::filesystem.
#ifdef Q_OS_WIN
fs::path nativeClassPath(const QString &path)
{
    return path.toStdWString();
}
QByteArray classFileName(const fs::path &path)
{
    return QString::fromStdWString(path.filename().native()).toUtf8();
}
#else
fs::path nativeClassPath(const QString &path)
{
    return QFile::encodeName(path).toStdString();
}
QByteArray classFileName(const fs::path &path)
{
    return QByteArray::fromStdString(path.filename().native());
}
#endif

/// Shorter than `size` at the end of the stream, or if reading fails.
QByteArray nextBytesOf(std::istream &stream, qsizetype size)
{
    QByteArray bytes(size, Qt::Uninitialized);
    bytes.truncate(stream.read(bytes.data(), size).gcount());
    return bytes;
}

/// Leaves out the CRC-32 of a file that is too large to read.
QByteArray checksumOf(quint64 size, quint32 crc)
{
    return QByteArray::number(size) + ':' + QByteArray::number(size > quint64(kInnerZipSizeLimit) ? 0 : crc);
}

/// Empty unless it is a regular file that can be opened.
QByteArray checksumOfFile(const fs::path &path)
{
    std::error_code error;
    if (!fs::is_regular_file(path, error))
        return {};
    std::ifstream stream(path, std::ios::binary);
    if (!stream)
        return {};
    const quint64 size = fs::file_size(path, error);
    uLong crc = 0;
    while (stream && size <= quint64(kInnerZipSizeLimit)) {
        const QByteArray part = nextBytesOf(stream, kClassMegabyte);
        crc = crc32(crc, reinterpret_cast<const Bytef *>(part.constData()), uInt(part.size()));
    }
    return checksumOf(size, quint32(crc));
}

/// A platform puts its own prefix before the name of an uploaded system file. Such a file still gets its note if the student
/// uploaded nothing else.
void removeUploadedSystemFiles(QList<ClassFile> &files)
{
    QSet<QString> withOtherFiles;
    for (const ClassFile &file : std::as_const(files)) {
        if (!isSystemFile(file.submitter.fileName))
            withOtherFiles << file.submitter.key;
    }
    files.removeIf([&withOtherFiles](const ClassFile &file) {
        return isSystemFile(file.submitter.fileName) && withOtherFiles.contains(file.submitter.key);
    });
}

/// Walks one download and enforces its limits. Folders and zip files are counted before their content is read.
class ClassFileReader
{
public:
    ClassFileReader(ClassFileFilter filter, std::stop_token stop, NameEncoding encoding)
        : m_filter(std::move(filter)), m_stop(std::move(stop)), m_encoding(encoding)
    {
    }

    Result<ClassDownload> read(const QString &download)
    {
        const fs::path path = nativeClassPath(download);
        const QFileInfo info(download);
        if (!isFolderOrZip(download))
            readOrSkipFile(path, info.fileName().normalized(QString::NormalizationForm_C));
        else if (const auto done = info.isDir() ? readFolder(path) : readFile(path, {}); !done)
            return done.error();
        if (m_dataSize > kClassDataLimit) {
            return classFileError(LessonText::tr("The answers exceed the limit of %1 MB in total. Collect fewer files at a time.")
                                      .arg(kClassDataLimit / kClassMegabyte));
        }
        std::ranges::stable_sort(m_files, [](const ClassFile &a, const ClassFile &b) { return a.path < b.path; });
        QStringList paths;
        for (const ClassFile &file : std::as_const(m_files))
            paths << file.path;
        const QList<Submitter> submitters = submittersOf(paths, m_receipts);
        for (qsizetype i = 0; i < m_files.size(); ++i)
            m_files[i].submitter = submitters[i];
        m_files.removeIf([](const ClassFile &file) { return !file.problem.isEmpty() && isReceipt(file.path); });
        removeUploadedSystemFiles(m_files);
        return ClassDownload{m_files, m_folders, m_undecodedNames};
    }

private:
    struct Allowance
    {
        qsizetype files = 0;
        qsizetype bytes = 0;
    };

    static QString joined(const QString &folder, const QString &name) { return folder.isEmpty() ? name : folder + u'/' + name; }

    bool shouldStop() const { return m_stop.stop_requested() || m_dataSize > kClassDataLimit; }

    void addSkipped(const QString &name, const Error &reason, const QByteArray &checksum = {})
    {
        m_files.append({name, {}, reason.text(), {}, checksum, m_files.size()});
    }

    void readOrSkipFile(const fs::path &path, const QString &name)
    {
        if (const auto done = readFile(path, name); !done)
            addSkipped(name, done.error(), checksumOfFile(path));
    }

    /// Extracting a zip file can leave its names as they were, in a folder that has a UTF-8 name.
    QString decodedName(const fs::path &path)
    {
        const QByteArray name = classFileName(path);
        if (name.isValidUtf8())
            return QString::fromUtf8(name);
        m_undecodedNames.add(name, false);
        return decodePath(name, m_encoding);
    }

    Result<> readFolder(const fs::path &top)
    {
        struct Item
        {
            fs::path path;
            QString name;
            std::error_code error = {}; ///< Of a folder that cannot be listed.
        };
        QList<Item> folders{{top, {}}}, files;
        qsizetype entries = 0;
        for (qsizetype i = 0; i < folders.size() && !shouldStop(); ++i) {
            const Item folder = folders.value(i);
            std::error_code error, ignored;
            for (fs::directory_iterator it(folder.path, error), end; !error && it != end; it.increment(error)) {
                const QString name = QString::fromLatin1(classFileName(it->path()));
                const bool isEntered = it->is_directory(ignored) && !it->is_symlink(ignored) && !isHiddenName(name);
                if (!isSystemFile(name))
                    (isEntered ? folders : files).append({it->path(), joined(folder.name, decodedName(it->path()))});
                if (files.size() > kClassFileLimit || ++entries > kClassEntryLimit)
                    return tooManyClassFiles();
            }
            if (error && i == 0)
                return unreadableClassFile(error);
            if (error)
                files.append({folder.path, folder.name, error});
        }
        for (const Item &folder : folders.sliced(1))
            m_folders << folder.name;
        m_left.files -= files.size();
        std::ranges::stable_sort(files, [](const Item &a, const Item &b) { return a.path < b.path; });
        for (const Item &file : std::as_const(files)) {
            if (shouldStop())
                break;
            if (file.error)
                addSkipped(file.name, unreadableClassFile(file.error));
            else
                readOrSkipFile(file.path, file.name);
        }
        return Done();
    }

    Result<> readFile(const fs::path &path, const QString &name)
    {
        std::error_code error;
        const fs::file_status status = fs::status(path, error);
        if (error)
            return unreadableClassFile(error);
        if (fs::is_directory(status))
            return classFileError(LessonText::tr("Hidden folders and links to folders are not searched."));
        if (!fs::is_regular_file(status)) // Opening a pipe could block forever.
            return classFileError(LessonText::tr("It is not a regular file."));
        std::ifstream stream(path, std::ios::binary);
        if (!stream)
            return unreadableClassFile();
        const QByteArray start = nextBytesOf(stream, kZipSignatureSize);
        if (startsWithZipSignature(start))
            return readZip(ZipArchive(path), name, 1);
        const quint64 size = fs::file_size(path, error);
        if (size > quint64(kHandInSizeLimit))
            return oversizedClassFile();
        const QByteArray bytes = start + nextBytesOf(stream, qsizetype(size));
        return stream.bad() ? unreadableClassFile() : addFile(bytes, name);
    }

    Result<> readZip(const ZipArchive &zip, const QString &name, int depth)
    {
        if (depth > kZipDepthLimit)
            return classFileError(
                LessonText::tr("Zip files are nested more than %1 deep. Extract this one first.").arg(kZipDepthLimit));
        if (!zip.isOpen())
            return classFileError(LessonText::tr("The zip file is empty, incomplete or corrupt. Get a new copy."));
        if (zip.entryCount() > kClassEntryLimit)
            return depth > 1 ? oversizedInnerZip() : tooManyClassFiles();
        QList<ZipArchive::Entry> entries = zip.entries(m_encoding);
        const auto isFolder = [](const ZipArchive::Entry &entry) { return entry.size == 0 && entry.name.endsWith(u'/'); };
        for (const ZipArchive::Entry &entry : std::as_const(entries)) {
            if (isSystemFile(entry.name))
                continue;
            m_undecodedNames.add(entry.undecodedName, !name.isEmpty());
            if (name.isEmpty() && isFolder(entry))
                m_folders << entry.name.chopped(1);
        }
        entries.removeIf(isFolder);
        if (entries.isEmpty())
            return classFileError(LessonText::tr("The zip file contains no files."));
        entries.removeIf([](const ZipArchive::Entry &entry) { return isSystemFile(entry.name); });
        if (const auto admitted = admit(entries, depth); !admitted)
            return admitted.error();
        for (const ZipArchive::Entry &entry : std::as_const(entries)) {
            if (shouldStop())
                break;
            const QString member = joined(name, entry.name);
            if (const auto done = readMember(zip, entry, member, depth); !done)
                addSkipped(member, done.error(), checksumOf(entry.size, entry.crc));
        }
        if (entries.isEmpty() && !name.isEmpty())
            return classFileError(LessonText::tr("The zip file contains only system files."));
        return Done();
    }

    /// Decides from its directory alone whether a zip file is read.
    Result<> admit(const QList<ZipArchive::Entry> &entries, int depth)
    {
        Allowance needed{entries.size(), 0};
        for (const ZipArchive::Entry &entry : entries) {
            if (entry.name == u"[Content_Types].xml" || entry.name == u"mimetype")
                return classFileError(LessonText::tr("This is an office document. Ask for the file that Retry Lab saved."));
            if (costOf(entry) <= kHandInSizeLimit)
                needed.bytes += costOf(entry);
        }
        if (depth == 2)
            m_innerLeft = {kInnerZipFileLimit, kInnerZipSizeLimit};
        return reserve(needed, depth);
    }

    /// Names every limit that would be exceeded.
    Result<> reserve(const Allowance &needed, int depth)
    {
        QStringList exceeded;
        if (depth > 1 && (needed.files > m_innerLeft.files || needed.bytes > m_innerLeft.bytes))
            exceeded << oversizedInnerZip().text();
        if (needed.files > m_left.files)
            exceeded << tooManyClassFiles().text();
        if (needed.bytes > m_left.bytes) {
            exceeded << LessonText::tr(
                            "The extracted files would exceed the limit of %1 MB in total. Extract the zip file first.")
                            .arg(kClassExtractionLimit / kClassMegabyte);
        }
        if (!exceeded.isEmpty())
            return classFileError(exceeded.join(u' '));
        for (Allowance *left : {&m_left, &m_innerLeft}) {
            left->files -= needed.files;
            left->bytes -= needed.bytes;
        }
        return Done();
    }

    /// The bytes that reading an entry touches, clamped to just above the largest size that is read.
    static qsizetype costOf(const ZipArchive::Entry &entry)
    {
        return qsizetype(std::min<quint64>(std::max(entry.size, entry.compressedSize), kInnerZipSizeLimit + 1));
    }

    /// Only a zip file may exceed the size limit of a hand-in, and admit() has not counted it.
    Result<> admitLargeMember(const ZipArchive &zip, const ZipArchive::Entry &entry, int depth)
    {
        const auto start = zip.read(entry, kZipSignatureSize);
        const bool mayBeZip = start ? startsWithZipSignature(*start) : isZipName(entry.name);
        if (!mayBeZip || costOf(entry) > kInnerZipSizeLimit)
            return start ? oversizedClassFile() : classFileError(oversizedClassFile().text() + u' ' + start.error().text());
        return start ? reserve({0, costOf(entry)}, depth) : start.error();
    }

    Result<> readMember(const ZipArchive &zip, const ZipArchive::Entry &entry, const QString &name, int depth)
    {
        if (costOf(entry) > kHandInSizeLimit) {
            if (const auto admitted = admitLargeMember(zip, entry, depth); !admitted)
                return admitted.error();
        }
        const auto bytes = zip.read(entry, kInnerZipSizeLimit);
        if (!bytes)
            return bytes.error();
        return startsWithZipSignature(*bytes) ? readZip(ZipArchive(*bytes), name, depth + 1) : addFile(*bytes, name);
    }

    Result<> addFile(const QByteArray &bytes, const QString &name)
    {
        if (isReceipt(name)) {
            if (const auto text = textOf(bytes))
                m_receipts.insert(name, text->left(1000).section(u'\n', 0, 0));
        }
        const auto data = m_filter(bytes);
        if (!data)
            return data.error();
        m_dataSize += data->size();
        m_files.append({name, *data, {}, {}, {}, m_files.size()});
        return Done();
    }

    ClassFileFilter m_filter;
    std::stop_token m_stop;
    NameEncoding m_encoding;
    UndecodedNames m_undecodedNames;
    QHash<QString, QString> m_receipts;
    QList<ClassFile> m_files;
    QStringList m_folders;
    Allowance m_left{kClassFileLimit, kClassExtractionLimit};
    Allowance m_innerLeft; ///< Of the nested zip file being read, including those inside it.
    qsizetype m_dataSize = 0;
};

} // namespace

bool isFolderOrZip(const QString &path)
{
    const QFileInfo info(path);
    if (!info.isFile())
        return info.isDir();
    std::ifstream stream(nativeClassPath(path), std::ios::binary);
    return startsWithZipSignature(nextBytesOf(stream, kZipSignatureSize));
}

Result<ClassDownload> readClassFiles(const QString &path, const ClassFileFilter &filter, const std::stop_token &stop,
                                     NameEncoding encoding)
{
    if (const QFileInfo info(path); !info.isReadable())
        return Error{info.exists() ? ErrorCode::FileNotReadable : ErrorCode::FileMissing, path, {}};
    auto files = ClassFileReader(filter, stop, encoding).read(path);
    if (!files)
        return classFileError(QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(path), files.error().text()));
    return files;
}

} // namespace retrylab

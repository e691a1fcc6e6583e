#include "classresults/classfiles.h"

#include "files/textfile.h"
#include "i18n/contexts.h"
#include "progress/handinfile.h"
#include "classresults/ziparchive.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace retrylab {

namespace {

namespace fs = std::filesystem;

constexpr qsizetype kClassMegabyte = 1'000'000;
constexpr qsizetype kClassFileLimit = 10'000;
constexpr qsizetype kClassEntryLimit = 3 * kClassFileLimit;       ///< Files and folders.
constexpr qsizetype kClassExtractionLimit = 500 * kClassMegabyte; ///< All zip files together.
constexpr qsizetype kClassDataLimit = 100 * kClassMegabyte;       ///< The JSON of all hand-ins together.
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

Error unreadableClassFile()
{
    return classFileError(LessonText::tr("It cannot be read. Check its permissions."));
}

/// Korean Windows stores zip member names in CP949, and unzip on Linux keeps those bytes.
QString decodedFileName(const QByteArray &bytes)
{
    const auto text = textOf(bytes);
    return text ? *text : QString::fromLatin1(bytes);
}

// QDir and QFile cannot list or open a file whose name is not valid UTF-8, hence std::filesystem.
#ifdef Q_OS_WIN
fs::path nativeClassPath(const QString &path)
{
    return path.toStdWString();
}
QString classFileName(const fs::path &path)
{
    return QString::fromStdWString(path.filename().native());
}
#else
fs::path nativeClassPath(const QString &path)
{
    return QFile::encodeName(path).toStdString();
}
QString classFileName(const fs::path &path)
{
    return decodedFileName(QByteArray::fromStdString(path.filename().native()));
}
#endif

QByteArray startOfStream(std::istream &stream, qsizetype size)
{
    QByteArray bytes(size, Qt::Uninitialized);
    stream.clear();
    bytes.truncate(stream.seekg(0).read(bytes.data(), size).gcount());
    return bytes;
}

/// Walks one download and enforces its limits. Folders and zip files are counted before their content is read.
class ClassFileReader
{
public:
    explicit ClassFileReader(std::stop_token stop) : m_stop(std::move(stop)) {}

    Result<QList<ClassFile>> read(const fs::path &path)
    {
        std::error_code error;
        if (const auto done = fs::is_directory(path, error) ? readFolder(path) : readFile(path, {}); !done)
            return done.error();
        if (m_dataSize > kClassDataLimit) {
            return classFileError(LessonText::tr("The answers exceed the limit of %1 MB in total. Collect fewer files at a time.")
                                      .arg(kClassDataLimit / kClassMegabyte));
        }
        std::stable_sort(m_files.begin(), m_files.end(), [](const ClassFile &a, const ClassFile &b) { return a.path < b.path; });
        return m_files;
    }

private:
    struct Allowance
    {
        qsizetype files = 0;
        qsizetype bytes = 0;
    };

    static QString joined(const QString &folder, const QString &name) { return folder.isEmpty() ? name : folder + u'/' + name; }

    bool shouldStop() const { return m_stop.stop_requested() || m_dataSize > kClassDataLimit; }

    void noteFailure(const QString &name, const Result<> &result)
    {
        if (!result)
            m_files.append({name, {}, result.error().text()});
    }

    Result<> readFolder(const fs::path &top)
    {
        QList<std::pair<fs::path, QString>> folders{{top, {}}}, files;
        for (qsizetype i = 0; i < folders.size() && !shouldStop(); ++i) {
            const auto [folder, folderName] = folders.value(i);
            std::error_code error, ignored;
            for (fs::directory_iterator it(folder, error), end; !error && it != end; it.increment(error)) {
                const QString name = classFileName(it->path());
                const bool isEntered = it->is_directory(ignored) && !it->is_symlink(ignored) && !name.startsWith(u'.');
                (isEntered ? folders : files).append({it->path(), joined(folderName, name)});
                if (files.size() > kClassFileLimit || files.size() + folders.size() > kClassEntryLimit)
                    return tooManyClassFiles();
            }
            if (error && i == 0)
                return unreadableClassFile();
            if (error)
                noteFailure(folderName, unreadableClassFile());
        }
        m_left.files -= files.size();
        std::sort(files.begin(), files.end());
        for (const auto &[path, name] : std::as_const(files)) {
            if (!shouldStop())
                noteFailure(name, readFile(path, name));
        }
        return Done();
    }

    Result<> readFile(const fs::path &path, const QString &name)
    {
        std::error_code error;
        if (fs::is_directory(path, error))
            return classFileError(LessonText::tr("Hidden folders and links to folders are not searched."));
        if (!fs::is_regular_file(path, error)) // Opening a pipe could block forever.
            return classFileError(LessonText::tr("It is not a regular file."));
        const auto size = qsizetype(fs::file_size(path, error));
        std::ifstream stream(path, std::ios::binary);
        if (error || !stream)
            return unreadableClassFile();
        if (ZipArchive::hasSignature(startOfStream(stream, ZipArchive::kSignatureSize)))
            return readZip(stream, name, 1);
        if (size > kHandInSizeLimit)
            return oversizedClassFile();
        return addHandIn(startOfStream(stream, size), name);
    }

    Result<> readZip(std::istream &stream, const QString &name, int depth)
    {
        if (depth > kZipDepthLimit)
            return classFileError(
                LessonText::tr("Zip files are nested more than %1 deep. Extract this one first.").arg(kZipDepthLimit));
        ZipArchive zip(stream);
        auto entries = zip.entries(kClassEntryLimit + 1);
        if (!entries)
            return entries.error();
        if (entries->size() > kClassEntryLimit)
            return tooManyClassFiles();
        entries->removeIf([](const ZipArchive::Entry &entry) {
            return entry.size == 0 && (entry.name.endsWith('/') || entry.name.endsWith('\\'));
        });
        if (const auto admitted = admit(*entries, depth); !admitted)
            return admitted.error();
        for (const ZipArchive::Entry &entry : std::as_const(*entries)) {
            const QString member = joined(name, decodedFileName(entry.name).replace(u'\\', u'/'));
            if (!shouldStop())
                noteFailure(member, readMember(zip, entry, member, depth));
        }
        return Done();
    }

    /// Decides from its directory alone whether a zip file is read.
    Result<> admit(const QList<ZipArchive::Entry> &entries, int depth)
    {
        if (entries.isEmpty())
            return classFileError(LessonText::tr("The zip file contains no files."));
        Allowance needed{entries.size(), 0};
        for (const ZipArchive::Entry &entry : entries) {
            if (entry.name == "[Content_Types].xml" || entry.name == "mimetype")
                return classFileError(LessonText::tr("This is an office document. Ask for the file that Retry Lab saved."));
            if (costOf(entry) <= kHandInSizeLimit)
                needed.bytes += costOf(entry);
        }
        if (depth == 2)
            m_innerLeft = {kInnerZipFileLimit, kInnerZipSizeLimit};
        return reserve(needed, depth);
    }

    Result<> reserve(const Allowance &needed, int depth)
    {
        if (depth > 1 && (needed.files > m_innerLeft.files || needed.bytes > m_innerLeft.bytes)) {
            return classFileError(LessonText::tr("A nested zip file is limited to %L1 files and %2 MB. Extract it first.")
                                      .arg(kInnerZipFileLimit)
                                      .arg(kInnerZipSizeLimit / kClassMegabyte));
        }
        if (needed.files > m_left.files)
            return tooManyClassFiles();
        if (needed.bytes > m_left.bytes) {
            return classFileError(
                LessonText::tr("The extracted files would exceed the limit of %1 MB in total. Extract the zip file first.")
                    .arg(kClassExtractionLimit / kClassMegabyte));
        }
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

    Result<> readMember(ZipArchive &zip, const ZipArchive::Entry &entry, const QString &name, int depth)
    {
        if (costOf(entry) > kInnerZipSizeLimit)
            return oversizedClassFile();
        if (costOf(entry) > kHandInSizeLimit) { // Only a zip file may be this large, and admit() has not counted it.
            const auto start = zip.read(entry, ZipArchive::kSignatureSize);
            if (!start || !ZipArchive::hasSignature(*start))
                return oversizedClassFile();
            if (const auto reserved = reserve({0, costOf(entry)}, depth); !reserved)
                return reserved.error();
        }
        auto bytes = zip.read(entry, kInnerZipSizeLimit);
        if (!bytes)
            return bytes.error();
        if (!ZipArchive::hasSignature(*bytes))
            return addHandIn(*bytes, name);
        std::istringstream stream(std::exchange(*bytes, {}).toStdString());
        return readZip(stream, name, depth + 1);
    }

    Result<> addHandIn(const QByteArray &bytes, const QString &name)
    {
        const auto data = handInData(bytes);
        if (!data)
            return data.error();
        m_dataSize += data->size();
        m_files.append({name, *data, {}});
        return Done();
    }

    std::stop_token m_stop;
    QList<ClassFile> m_files;
    Allowance m_left{kClassFileLimit, kClassExtractionLimit};
    Allowance m_innerLeft; ///< Of the nested zip file being read, including those inside it.
    qsizetype m_dataSize = 0;
};

} // namespace

bool isFolderOrZip(const QString &path)
{
    const QFileInfo info(path);
    QFile file(path);
    return info.isDir() ||
           (info.isFile() && file.open(QIODevice::ReadOnly) && ZipArchive::hasSignature(file.read(ZipArchive::kSignatureSize)));
}

Result<QList<ClassFile>> readClassFiles(const QString &path, const std::stop_token &stop)
{
    if (const QFileInfo info(path); !info.isReadable())
        return Error{info.exists() ? ErrorCode::FileNotReadable : ErrorCode::FileMissing, path, {}};
    const QString shown = QDir::toNativeSeparators(path);
    if (!isFolderOrZip(path))
        return classFileError(
            LessonText::tr("%1 is not a folder or a zip file. Choose the folder or zip file that contains the hand-ins.")
                .arg(shown));
    auto files = ClassFileReader(stop).read(nativeClassPath(path));
    if (!files)
        return classFileError(QStringLiteral("%1: %2").arg(shown, files.error().text()));
    return files;
}

} // namespace retrylab

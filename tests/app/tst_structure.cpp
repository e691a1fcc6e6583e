#include "support/testprogram.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QRegularExpression>

#include <algorithm>

using namespace retrylab;

/// The rules of the source tree: a folder can be understood without those above it.
class TestStructure : public QObject
{
    Q_OBJECT

    using Layers = QList<QStringList>;

    /// The subfolders of each folder, from the top layer down. A file may include its own folder, that folder's subfolders, and
    /// lower layers.
    const QHash<QString, Layers> m_layers{
        {"", {{"ui"}, {"app"}}},
        {"ui", {{"window"}, {"export"}, {"pages"}, {"views"}, {"session"}, {"widgets"}}},
        {"ui/window", {{"files", "help", "recovery"}}},
        {"ui/export", {{"blocks"}}},
        {"ui/pages",
         {{"lecture"}, {"classroom", "course", "designs", "durability", "lab", "retention"}, {"reviews"}, {"coding", "puzzles"}}},
        {"ui/pages/coding", {{"playback"}, {"editor"}}},
        {"ui/pages/lab", {{"bars", "presentation", "settings"}, {"state"}}},
        {"ui/pages/lecture", {{"editor", "presenting"}, {"document"}}},
        {"ui/views",
         {{"durability", "questions", "run"}, {"code", "guarantees", "steps", "tables", "timeline"}, {"explanation", "trace"}}},
        {"ui/views/timeline", {{"model"}}},
        {"app",
         {{"cli"},
          {"classroom"},
          {"advice", "handlers"},
          {"course"},
          {"export"},
          {"guarantees"},
          {"diagram", "simulation"},
          {"trace"},
          {"narration"},
          {"model"},
          {"storage"},
          {"support"}}},
        {"app/classroom", {{"gradebook"}, {"grading"}, {"results"}}},
        {"app/handlers",
         {{"stages", "interactive"}, {"report"}, {"assignments"}, {"checks"}, {"files"}, {"tracing"}, {"sandbox"}}},
        {"app/handlers/tracing", {{"preload"}}},
        {"app/course", {{"progress", "puzzles"}, {"lessons"}}},
        {"app/export", {{"webpage"}, {"lecture", "office"}, {"codegen", "runfile", "sheet", "zip"}}},
        {"app/simulation", {{"lab"}, {"search"}, {"engine"}, {"worker"}}},
        {"app/model", {{"history"}, {"state"}, {"events"}, {"experiment"}, {"design"}}},
        {"app/storage", {{"durability", "services"}, {"labfile"}}},
        {"app/support", {{"upgrades"}, {"files"}, {"platform"}, {"base", "i18n"}}}};
    /// Includes that the layers would allow: from a folder, into a folder.
    const QList<std::pair<QString, QString>> m_forbidden{{"app/simulation/engine/", "app/narration/"},
                                                         {"app/simulation/worker/", "app/narration/"},
                                                         {"app/model/design/", "app/storage/"},
                                                         {"ui/pages/lab/state/", "ui/views/"}};
    const QDir m_root{RETRYLAB_SOURCE_DIR};

    static QString parentOf(const QString &path) { return path.section(u'/', 0, -2); }

    /// -1 for a folder that has no layer.
    qsizetype layerOf(const QString &folder) const
    {
        const Layers layers = m_layers.value(parentOf(folder));
        const QString name = folder.section(u'/', -1);
        const auto found = std::ranges::find_if(layers, [&](const QStringList &layer) { return layer.contains(name); });
        return found == layers.end() ? -1 : found - layers.begin();
    }

    bool mayInclude(const QString &file, const QString &header) const
    {
        for (const auto &[from, to] : m_forbidden) {
            if (file.startsWith(from) && header.startsWith(to))
                return false;
        }
        if (header.startsWith(parentOf(file) + u'/'))
            return true;
        int depth = 0;
        while (file.section(u'/', 0, depth) == header.section(u'/', 0, depth))
            ++depth;
        const qsizetype layer = layerOf(file.section(u'/', 0, depth));
        return layer >= 0 && layer < layerOf(header.section(u'/', 0, depth));
    }

    /// Paths relative to the project.
    QStringList filesIn(const QStringList &folders, const QStringList &patterns = {"*.h", "*.cpp"}) const
    {
        QStringList paths;
        for (const QString &folder : folders) {
            for (QDirIterator files(m_root.filePath(folder), patterns, QDir::Files, QDirIterator::Subdirectories);
                 files.hasNext();)
                paths << m_root.relativeFilePath(files.next());
        }
        if (paths.isEmpty())
            qFatal("no files in %s", qPrintable(folders.join(u' ')));
        return paths;
    }

    /// The first capture group of each match.
    QStringList matchesIn(const QString &path, const QString &pattern) const
    {
        QFile file(m_root.filePath(path));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("cannot read %s", qPrintable(path));
        const QString text = QString::fromUtf8(file.readAll());
        QStringList found;
        for (const auto &match : QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text))
            found << match.captured(1);
        return found;
    }

    /// The files that an include can refer to.
    QStringList resolve(const QString &include) const
    {
        QStringList found{"app/" + include, "ui/" + include, "tests/" + include};
        found.removeIf([&](const QString &path) { return path.contains(u"..") || !m_root.exists(path); });
        return found;
    }

    void verifyLayers(const QString &folder) const
    {
        QStringList wrong;
        int seen = 0;
        for (const QString &file : filesIn({folder})) {
            for (const QString &include : matchesIn(file, "^#include \"(.+?)\"")) {
                ++seen;
                const QStringList headers = resolve(include);
                if (headers.size() != 1 || !mayInclude(file, headers.first()))
                    wrong << file + " includes " + include;
            }
        }
        QVERIFY(seen > 0);
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

private Q_SLOTS:
    void windowKnowsItsPagesAndNotTheReverse() { verifyLayers("ui"); }

    void coreFoldersFormLayers() { verifyLayers("app"); }

    void layersRejectOtherIncludes()
    {
        QVERIFY(mayInclude("app/simulation/engine/a.h", "app/model/design/b.h"));
        QVERIFY(!mayInclude("app/model/history/a.h", "app/simulation/worker/b.h"));
        QVERIFY(!mayInclude("app/model/design/a.h", "app/model/history/b.h"));
        QVERIFY(!mayInclude("app/simulation/engine/a.h", "app/narration/b.h"));
        QVERIFY(!mayInclude("app/cli/a.h", "ui/widgets/b.h"));
        QVERIFY(!mayInclude("app/cli/a.h", "tests/support/b.h"));
        QVERIFY(!mayInclude("app/unlisted/a.h", "app/support/base/b.h"));
        QVERIFY(!mayInclude("ui/pages/designs/a.h", "ui/pages/lab/b.h"));
        QVERIFY(mayInclude("ui/pages/lecture/a.h", "ui/pages/lab/b.h"));
        QVERIFY(!mayInclude("ui/pages/lab/presentation/a.h", "ui/pages/lecture/document/b.h"));
        QVERIFY(!mayInclude("ui/window/help/a.h", "ui/window/b.h"));
    }

    void coreNeedsNoWindow()
    {
        const QDir qt(QLibraryInfo::path(QLibraryInfo::HeadersPath));
        for (const QString &file : filesIn({"app"})) {
            for (const QString &header : matchesIn(file, "^#include <(Q.+?)>"))
                QVERIFY2(qt.exists("QtCore/" + header) || qt.exists("QtSql/" + header), qPrintable(file + " includes " + header));
        }
    }

    void onlyOneFunctionDeletesFolders()
    {
        const QString deleters = R"(^(?!\s*//).*\b(removeRecursively|QTemporaryDir|remove_all|rmpath|nftw|SHFileOperationW?)\b)";
        QVERIFY(!matchesIn("tests/app/tst_installed.cpp", deleters).isEmpty());
        for (const QString &file : filesIn({"app", "ui"}))
            QVERIFY2(matchesIn(file, deleters).isEmpty(), qPrintable(file + " must use removeOwnFolder() or a ScratchFolder"));
    }

    void everyFileHasItsFolder()
    {
        for (const QString &file : filesIn({"app", "ui"}))
            QVERIFY2(file == u"ui/main.cpp" || (file.count(u'/') > 1 && layerOf(parentOf(file)) >= 0), qPrintable(file));
    }

    void noFolderHasMoreThan50Files()
    {
        QHash<QString, int> counts;
        for (const QString &file : filesIn({"app", "ui", "tests"}, {"*"}))
            QVERIFY2(++counts[parentOf(file)] <= 50, qPrintable(parentOf(file)));
    }

    void testsMirrorTheSources()
    {
        for (const QString &file : filesIn({"tests/app", "tests/ui"})) {
            // That suite has a folder of its own for its driver and oracle.
            QVERIFY2(m_root.exists(file.section(u'/', 1, -2).remove("/consistency")), qPrintable(file));
        }
    }

    void cmakeFilesBuildOnlyWhatIsBelowThem()
    {
        for (const QString &file : filesIn({"app", "ui"}, {"CMakeLists.txt"}))
            QVERIFY2(matchesIn(file, R"((\.\./|(PROJECT|CMAKE)_SOURCE_DIR))").isEmpty(), qPrintable(file));
    }
};

RETRYLAB_TEST(TestStructure)
#include "tst_structure.moc"

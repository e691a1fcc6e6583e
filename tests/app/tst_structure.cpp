#include "support/testprogram.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QRegularExpression>

#include <algorithm>

using namespace retrylab;

namespace {

const QString kSources = QStringLiteral(RETRYLAB_SOURCE_DIR "/");

using Layers = QList<QStringList>;

/// From the top down. A folder may include only folders in lower layers, so there are no cycles.
const Layers kUiLayers{{"main.cpp"},
                       {"window"},
                       {"figure"},
                       {"*page"},
                       {"codingpage"},
                       {"presentation"},
                       {"labstate", "rail", "timeline", "tables", "explanation", "durability", "designcode", "search"},
                       {"run"},
                       {"widgets"}};
const Layers kAppLayers{{"cli"},
                        {"coding", "grading"},
                        {"program"},
                        {"classresults"},
                        {"progress", "puzzles"},
                        {"lessons", "webpage"},
                        {"lecture"},
                        {"code", "runfile", "sheet"},
                        {"lab"},
                        {"checker"},
                        {"narration", "engine"},
                        {"worker"},
                        {"history"},
                        {"experiment"},
                        {"durability", "outside"},
                        {"labfile"},
                        {"design"},
                        {"files"},
                        {"platform"},
                        {"base", "i18n"}};

/// -1 for a folder that has no layer yet.
qsizetype layerOf(const Layers &layers, const QString &folder)
{
    const auto found = std::ranges::find_if(layers, [&](const QStringList &layer) {
        return layer.contains(folder) || (layer.contains("*page") && folder.endsWith(u"page") && folder != u"codingpage");
    });
    return found == layers.end() ? -1 : found - layers.begin();
}

bool isAllowedBy(const Layers &layers, const QString &folder, const QString &header)
{
    const QString other = header.section(u'/', 0, 0);
    return layerOf(layers, folder) >= 0 && (other == folder || layerOf(layers, folder) < layerOf(layers, other));
}

bool isThere(const QString &folder, const QString &header)
{
    return QFile::exists(folder + u'/' + header);
}

/// For an include in ui/.
bool mayInclude(const QString &folder, const QString &header)
{
    return isThere(kSources + "app", header) || (isThere(kSources + "ui", header) && isAllowedBy(kUiLayers, folder, header));
}

/// Qt Core and Qt Sql: what the programs without a window are linked with.
bool isOfCore(const QString &qtHeader)
{
    const QString headers = QLibraryInfo::path(QLibraryInfo::HeadersPath);
    return isThere(headers + "/QtCore", qtHeader) || isThere(headers + "/QtSql", qtHeader);
}

} // namespace

/// Who may include whom, so that a folder can be understood without those above it.
class TestStructure : public QObject
{
    Q_OBJECT

    /// Each include that is not allowed, with its place.
    template<typename Allowed>
    static QString wrongIncludes(const QString &sources, Allowed isAllowed)
    {
        static const QRegularExpression include(QStringLiteral("^#include ([\"<])([^\">]+)"));
        QString wrong;
        int seen = 0;
        for (QDirIterator files(kSources + sources, {"*.h", "*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            if (!file.open(QIODevice::ReadOnly))
                return file.fileName() + u' ' + file.errorString();
            const QString path = file.fileName().mid(kSources.size());
            for (int line = 1; !file.atEnd(); ++line) {
                const QString text = QString::fromUtf8(file.readLine()).trimmed();
                const auto found = include.match(text);
                if (found.hasMatch() && ++seen &&
                    !isAllowed(path.section(u'/', 1, 1), found.captured(2), found.captured(1) == u"<"))
                    wrong += QStringLiteral("\n%1:%2: %3").arg(path).arg(line).arg(text);
            }
        }
        return seen > 0 ? wrong : QStringLiteral("no includes in ") + sources;
    }

private Q_SLOTS:
    void windowKnowsItsPagesAndNotTheReverse()
    {
        const QString wrong = wrongIncludes("ui", [](const QString &folder, const QString &header, bool isOfSystem) {
            return isOfSystem || mayInclude(folder, header);
        });
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
    }

    void coreNeedsNoWindow()
    {
        const QString wrong = wrongIncludes("app", [](const QString &, const QString &header, bool isOfSystem) {
            return isOfSystem ? !header.startsWith(u'Q') || isOfCore(header) : isThere(kSources + "app", header);
        });
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
    }

    void coreFoldersFormLayers()
    {
        const QString wrong = wrongIncludes("app", [](const QString &folder, const QString &header, bool isOfSystem) {
            return isOfSystem || isAllowedBy(kAppLayers, folder, header);
        });
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
    }

    void everyFileHasItsFolder()
    {
        const QStringList flat = QDir(kSources + "ui").entryList(QDir::Files);
        QVERIFY2(flat.size() <= 6, qPrintable(flat.join(u' ')));
    }
};

RETRYLAB_TEST(TestStructure)
#include "tst_structure.moc"

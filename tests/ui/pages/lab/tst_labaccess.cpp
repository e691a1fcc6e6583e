#include "model/experiment/clientmode.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/tables/rowsmodel.h"

#include <QDirIterator>
#include <QHelpEvent>
#include <QToolTip>

using namespace retrylab;

/// The Lab by hovering, by keyboard and through a screen reader.
class TestLabAccess : public QObject, WindowTest
{
    Q_OBJECT

    static constexpr const char *kPayload = "<i>a</i>";

    /// Hovers over a grid of points in every visible widget. Returns the tooltips by the class of the widget.
    QMap<QString, QSet<QString>> toolTips() const
    {
        constexpr int across = 50, down = 12;
        QMap<QString, QSet<QString>> tips;
        QList<QWidget *> widgets = m_window->findChildren<QWidget *>();
        widgets.removeIf([](const QWidget *widget) { return widget->isWindow() || !widget->isVisible(); });
        for (QWidget *widget : std::as_const(widgets)) {
            const bool isViewport = widget->objectName() == "qt_scrollarea_viewport";
            const bool hasItems = isViewport || dynamic_cast<AccessibleItemList *>(widget) || widget->inherits("QTabBar");
            const QRect area = widget->visibleRegion().boundingRect();
            for (int x = area.left() + 4; x < area.right(); x += hasItems ? across : area.width()) {
                for (int y = area.top() + 4; y < area.bottom(); y += hasItems ? down : area.height()) {
                    QHelpEvent hover(QEvent::ToolTip, {x, y}, widget->mapToGlobal(QPoint(x, y)));
                    QCoreApplication::sendEvent(widget, &hover);
                    if (hover.isAccepted() && !QToolTip::text().isEmpty())
                        tips[(isViewport ? widget->parentWidget() : widget)->metaObject()->className()] << QToolTip::text();
                }
            }
        }
        return tips;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void noToolTipHasMarkupAndUsersTextStaysText()
    {
        Experiment several = LabTest::experiment(u"outbox", "relay-before-mark-sent");
        several.clients = 3;
        several.request.rid = several.request.payload = kPayload;
        several.policy.jitter = 10;
        Experiment traffic = LabTest::experiment(u"effect-first");
        setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
        traffic.trafficRequests = 12;
        openWindow({1366, 768});

        QMap<QString, QSet<QString>> tips;
        const auto collect = [&] {
            const auto found = toolTips();
            for (auto kind = found.cbegin(); kind != found.cend(); ++kind)
                tips[kind.key()] += *kind;
        };
        runInLab(several);
        TraceReader(m_window->view().findChild<TimelineView *>()).view().verticalScrollBar()->setValue(0);
        collect();
        for (const auto tab : {TraceColumn::Code, TraceColumn::Storage, TraceColumn::Trace}) {
            showLabTab(tab);
            collect();
        }
        click<QToolButton>("moreSettings");
        runInLab(traffic);
        collect();
        m_window->view().findChild<PlaybackModel *>()->seek(60); // The picture of the running system.
        finishLayout();
        collect();

        static const QRegularExpression markup(R"(</?\w+[^>]*>|&#?\w+;)");
        for (const QSet<QString> &texts : std::as_const(tips)) {
            for (const QString &text : texts)
                QVERIFY2(!QString(text).remove(kPayload).contains(markup), qPrintable(text));
        }
        const auto hasTip = [&tips](const QString &className, const char *part) {
            const QStringList kinds = QStringList(tips.keys()).filter(className);
            return std::ranges::any_of(
                kinds, [&](const QString &kind) { return !QStringList(tips[kind].values()).filter(part).isEmpty(); });
        };
        for (const auto &[className, part] :
             {std::pair("TraceView", kPayload), std::pair("TraceView", "Process ID"), std::pair("OverviewView", kPayload),
              std::pair("DiagramView", "killed"), std::pair("QTableView", kPayload), std::pair("Button", "Changed settings:\n")})
            QVERIFY2(hasTip(className, part), qPrintable(QString(className) + ": " + part));
        for (const QWidget *window : QApplication::topLevelWidgets()) {
            if (window->inherits("QTipLabel"))
                QCOMPARE(static_cast<const QLabel *>(window)->textFormat(), Qt::PlainText);
        }
    }

    /// The window shows every tooltip as plain text, also on the pages that the test above does not visit.
    void noToolTipIsWrittenAsHtml()
    {
        static const QRegularExpression html(
            "(setToolTip|QToolTip::showText|case Qt::ToolTipRole)[^;]*(toHtml|convertFromPlainText|<p>|<br>)");
        int files = 0;
        for (QDirIterator sources(RETRYLAB_SOURCE_DIR "/ui", {"*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
             sources.hasNext(); ++files) {
            QFile source(sources.next());
            QVERIFY(source.open(QIODevice::ReadOnly));
            QVERIFY2(!QString::fromUtf8(source.readAll()).contains(html), qPrintable(source.fileName()));
        }
        QVERIFY(files > 100);
    }

    void aCopyIsSpokenAsOne()
    {
        openWindow({1366, 768});
        runInLab(LabTest::experiment(u"effect-first", "before-insert-record"));
        const QModelIndex mark = find<QTableView>("jobs")->model()->index(1, RowsModel::MarkColumn);
        QVERIFY(mark.data(Qt::AccessibleTextRole).toString().startsWith("copy of 1"));
    }

    void tabReachesTheCode()
    {
        openWindow({1366, 768});
        showLabTab(TraceColumn::Code);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        find<QTabBar>("labTabs")->setFocus();
        for (int presses = 0; presses < 3 && QApplication::focusWidget() != find<QWidget>("code"); ++presses)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QCOMPARE(QApplication::focusWidget(), find<QWidget>("code"));
    }
};

RETRYLAB_TEST(TestLabAccess)
#include "tst_labaccess.moc"

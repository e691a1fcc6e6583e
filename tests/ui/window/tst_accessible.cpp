#include "pages/durability/durabilityview.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "widgets/theme.h"
#include "window/appearance.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QHelpEvent>
#include <QInputMethodEvent>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QButtonGroup>
#include <QRadioButton>
#include <QTextBrowser>

using namespace retrylab;

/// The window without a mouse and without eyes: every page is walked through by Tab alone.
class TestAccessible : public QObject, private WindowTest
{
    Q_OBJECT

    static QString nameOf(const QWidget *widget)
    {
        return QStringLiteral("%1 “%2” in %3").arg(widget->metaObject()->className(), widget->objectName(),
                                                   widget->parentWidget()->metaObject()->className());
    }
    /// All that a key could go to.
    QSet<QWidget *> focusable() const
    {
        QSet<QWidget *> found;
        for (QWidget *widget : m_window->findChildren<QWidget *>()) {
            if (widget->isVisible() && widget->isEnabled() && (widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy()
                && widget->window() == m_window.get())
                found << widget;
        }
        return found;
    }
    /// What a reader of the screen sees round a widget.
    QImage around(const QWidget *widget) const
    {
        const QRect place(widget->mapTo(m_window.get(), QPoint()), widget->size());
        return m_window->grab(place.adjusted(-3, -3, 3, 3)).toImage();
    }
    /// Whether "What is this?" has an answer there: of the widget, or of what it is in, which is asked next.
    static bool isExplained(QWidget *widget)
    {
        const auto *tabs = qobject_cast<QTabBar *>(widget);
        const QPoint at = (tabs ? tabs->tabRect(tabs->currentIndex()) : widget->rect()).center();
        QWidget *hit = widget->childAt(at) ? widget->childAt(at) : widget; // As a click there would.
        QHelpEvent asked(QEvent::QueryWhatsThis, hit->mapFrom(widget, at), widget->mapToGlobal(at));
        return QApplication::sendEvent(hit, &asked) && asked.isAccepted();
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        QApplication::setCursorFlashTime(0);
    }
    void init() { prepare(); }
    void cleanup()
    {
        tidyUp();
        applyScheme(Scheme::Light);
    }

    void everyPageByKeys_data()
    {
        QTest::addColumn<Scheme>("scheme");
        Sample sample = Sample::of({"dark"});
        sample.newRow("light") << Scheme::Light;
        sample.newRow("dark") << Scheme::Dark;
    }
    SAMPLED void everyPageByKeys()
    {
        QFETCH(Scheme, scheme);
        QSettings().setValue("scheme", int(scheme));
        Appearance::applySaved();
        open();
        QCOMPARE(colorsOf(m_window->palette()).dark, scheme == Scheme::Dark);
        fullSpeed();
        press("run");
        settle();
        m_window->activateWindow();
        QStringList faults;
        for (int page = 0; page < find<QTabBar>("pages")->count(); ++page) {
            QTest::keyClick(m_window.get(), Qt::Key(Qt::Key_1 + page), Qt::ControlModifier);
            QCOMPARE(find<QTabBar>("pages")->currentIndex(), page);
            if (page == int(MainWindow::Page::Designs))
                walkDesigns(faults);
            else if (page == int(MainWindow::Page::Lab))
                walkLab(faults);
            else if (page == int(MainWindow::Page::Durability))
                walkDurability(faults);
            else
                walk(faults);
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY2(faults.isEmpty(), qPrintable('\n' + faults.join('\n')));
    }

    void inputMethodsTypeOnlyInEditableText()
    {
        open();
        const auto acceptsInput = [](auto &view) {
            view.setPlainText("text");
            QInputMethodQueryEvent query(Qt::ImEnabled);
            QCoreApplication::sendEvent(&view, &query);
            QInputMethodEvent typed;
            typed.setCommitString("한");
            QCoreApplication::sendEvent(&view, &typed);
            return QList{query.value(Qt::ImEnabled).toBool(), view.toPlainText() != u"text"};
        };
        QTextBrowser task(m_window.get());
        QCOMPARE(acceptsInput(task), QList({false, false}));
        QPlainTextEdit code(m_window.get());
        QCOMPARE(acceptsInput(code), QList({true, true}));
        code.setReadOnly(true);
        QCOMPARE(acceptsInput(code), QList({false, false}));
    }

    void sideBySideByKeys()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        const Timeline &live = m_window->session().timeline();
        const SavedRun run{{live.experiment(), file(), live.events()}};
        openSavedRuns({run, run});
        QStringList faults;
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        walk(faults);
        compareSavedRuns();
        QCoreApplication::processEvents(); // Lays out what has come.
        walk(faults);
        showLecturePage();
        walk(faults);
        lecture().open({run, run});
        QCoreApplication::processEvents();
        walk(faults);
        QVERIFY2(faults.isEmpty(), qPrintable('\n' + faults.join('\n')));
    }

private:
    void walkLab(QStringList &faults)
    {
        openPanel("showGuarantees");
        QTRY_VERIFY(!m_window->view().awaitsResults());
        walk(faults);
        click<QToolButton>("moreSettings");
        for (const auto tab : {TraceColumn::Code, TraceColumn::Storage, TraceColumn::Levels}) {
            showLabTab(tab);
            if (tab == TraceColumn::Levels)
                QTRY_VERIFY(find<LevelGridView>()->itemCount() > 0 && find<LevelGridView>()->grid().isComplete());
            walk(faults);
        }
    }
    void walkDurability(QStringList &faults)
    {
        QTRY_VERIFY(!find<DurabilityView>()->isBusy());
        walk(faults);
    }
    /// A built-in design, and then a copy with all its options.
    void walkDesigns(QStringList &faults)
    {
        QCoreApplication::processEvents();
        walk(faults);
        selectDesignRow(*findDesign(u"outbox"));
        find<QAbstractButton>("moreOptions")->click();
        find<QAbstractButton>("marksFirst")->click();
        QCoreApplication::processEvents(); // Lays out what has come.
        walk(faults);
    }
    void walk(QStringList &faults)
    {
        QTest::keyClick(m_window.get(), Qt::Key_Tab);
        QWidget *first = QApplication::focusWidget();
        QVERIFY(first);
        QSet<QWidget *> reached;
        QWidget *at = first;
        do {
            reached << at;
            if (const auto *radio = qobject_cast<QRadioButton *>(at); radio && radio->group()) { // They are one tab stop.
                for (QAbstractButton *other : radio->group()->buttons())
                    reached << other;
            }
            const QAccessibleInterface *heard = QAccessible::queryAccessibleInterface(at);
            if (!heard || heard->text(QAccessible::Name).trimmed().isEmpty())
                faults << "has no name: " + nameOf(at);
            if (!isExplained(at))
                faults << "is not explained: " + nameOf(at);
            QWidget *before = at;
            QTest::keyClick(m_window.get(), Qt::Key_Tab);
            at = QApplication::focusWidget();
            QVERIFY2(at && at != before, qPrintable("Tab is trapped in " + nameOf(before)));
            const QImage focused = around(at);
            QTest::keyClick(m_window.get(), Qt::Key_Backtab);
            QCOMPARE(QApplication::focusWidget(), before); // The way back is the same.
            if (around(at) == focused)
                faults << "does not show that it has the focus: " + nameOf(at);
            QTest::keyClick(m_window.get(), Qt::Key_Tab);
            QVERIFY2(reached.size() < 200, "Tab never comes round");
        } while (at != first && !reached.contains(at));
        QCOMPARE(at, first);
        for (QWidget *widget : focusable() - reached)
            faults << "is not reached: " + nameOf(widget);
    }
};

RETRYLAB_TEST(TestAccessible)
#include "tst_accessible.moc"

#include "support/i18n/language.h"
#include "support/labtest.h"
#include "widgets/theme.h"
#include "window/help/helpwindow.h"
#include "window/help/manual.h"

#include <QAction>
#include <QApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTextBlock>
#include <QSignalSpy>
#include <QTextBrowser>

using namespace retrylab;

/// The help beside the work, by real keys.
class TestHelpWindow : public QObject
{
    Q_OBJECT

    static QListWidget *pages(HelpWindow &window) { return window.findChild<QListWidget *>("pages"); }
    static QString text(HelpWindow &window) { return window.findChild<QTextBrowser *>("text")->toPlainText(); }

private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void cleanup()
    {
        Language::use("en");
        QApplication::processEvents();
    }

    EXHAUSTIVE void everyPageIsShownInFull()
    {
        const QRegularExpression markup(R"(!\[.*|\]\([^)]*\)|```.*)"), word(R"(\p{L}+)");
        for (const QString &language : Language::all()) {
            Language::use(language);
            HelpWindow window;
            for (const QString &name : Sample::everyNth(5).filter(manualPages())) {
                window.showPage(name);
                QCOMPARE(window.page(), name);
                const QString shown = text(window);
                QVERIFY2(shown.size() > 500 && !shown.contains("**") && !shown.contains("|-"), qPrintable(name));
                qsizetype at = 0;
                const QString source = manualPage(name).remove(markup);
                for (const auto &match : word.globalMatch(source)) {
                    at = shown.indexOf(match.captured(), at);
                    QVERIFY2(at >= 0, qPrintable(name + ": " + match.captured()));
                }
            }
        }
    }

    void guidesShowTheirPicturesWithinTheText()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            HelpWindow window;
            const auto *view = window.findChild<QTextBrowser *>("text");
            for (const QString &name : QStringList{"first-experiments.md", "safe-handler.md", "first-class.md"}) {
                window.showPage(name);
                for (const int width : {700, 1600}) {
                    window.resize(width, 600);
                    QApplication::processEvents();
                    int pictures = 0;
                    for (QTextBlock block = view->document()->begin(); block.isValid(); block = block.next()) {
                        const QTextImageFormat format = block.textFormats().value(0).format.toImageFormat();
                        if (!format.isValid())
                            continue;
                        ++pictures;
                        QVERIFY2(format.name().contains("/pictures/" + language + '/'), qPrintable(format.name()));
                        const auto shown = view->document()->resource(QTextDocument::ImageResource, format.name()).value<QPixmap>();
                        QVERIFY(shown.width() > width / 2 && shown.width() < view->viewport()->width());
                    }
                    QVERIFY(pictures >= 2);
                    QCOMPARE(pictures, manualPage(name).count("!["));
                }
            }
        }
    }

    SLOW void searchFiltersPagesAndVisitsEveryMatch()
    {
        HelpWindow window;
        window.showPage("install.md");
        QVERIFY(QTest::qWaitForWindowActive(&window));
        auto *search = window.findChild<QLineEdit *>("search");
        auto *browser = window.findChild<QTextBrowser *>("text");
        QTest::keyClick(&window, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(search->hasFocus());
        QTest::keyClicks(search, "FENCING");
        QStringList expected, visited;
        for (const QString &name : manualPages()) {
            const qsizetype count = manualPage(name).count("fencing", Qt::CaseInsensitive);
            const QString title = manualPage(name).section(u'\n', 0, 0).mid(2);
            QCOMPARE(pages(window)->findItems(title, Qt::MatchExactly).constFirst()->isHidden(), count == 0);
            expected << QStringList(count, name);
        }
        QVERIFY(expected.size() > 1);
        while (visited.size() < expected.size()) {
            QCOMPARE(browser->textCursor().selectedText().toLower(), "fencing");
            visited << window.page();
            QTest::keyClick(search, Qt::Key_Return);
        }
        QCOMPARE(window.page(), visited.first());
        QVERIFY(std::ranges::is_permutation(visited, expected));
        QTest::keyClicks(search, "zz");
        QVERIFY(text(window).startsWith("No page contains"));
        search->clear();
        QVERIFY(text(window).size() > 500);
        QTest::keyClicks(search, "at most once");
        QVERIFY(text(window).contains("at-most-once", Qt::CaseInsensitive));
    }

    void pagesAreGroupedByReader()
    {
        HelpWindow window;
        window.showPage("formats.md");
        const QListWidget &list = *pages(window);
        const auto headings = [&list] {
            QStringList shown;
            for (int row = 0; row < list.count(); ++row) {
                if (!list.isRowHidden(row) && !list.item(row)->flags().testFlag(Qt::ItemIsSelectable))
                    shown << list.item(row)->text();
            }
            return shown;
        };
        QCOMPARE(headings(), (QStringList{"For everyone", "For students", "For teachers", "For script authors", "For contributors"}));
        QTest::keyClick(pages(window), Qt::Key_Down); // It skips the heading.
        QCOMPARE(window.page(), "architecture.md");
        window.findChild<QLineEdit *>("search")->setText("clang-tidy");
        QCOMPARE(headings(), QStringList{"For contributors"});
    }

    void clickingALinkOpensItsSection()
    {
        HelpWindow window;
        window.showPage("designs.md");
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        auto *browser = window.findChild<QTextBrowser *>("text");
        QVERIFY(browser->find("dura"));
        QTest::mouseClick(browser->viewport(), Qt::LeftButton, {}, browser->cursorRect().center());
        QCOMPARE(window.page(), "failure-model.md");
        QCOMPARE(browser->textCursor().block().text(), "Power cuts");
        QVERIFY(browser->verticalScrollBar()->value() > 0);
    }

    /// Keys and names are the actions' own, as they are now.
    void keysComeFromActions()
    {
        HelpWindow window;
        QAction run, bigger, none;
        run.setText("&Run");
        run.setShortcut(Qt::Key_F5);
        run.setToolTip("Start <it> (F5)");
        bigger.setText("Larger text");
        bigger.setShortcuts({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)});
        none.setText("Without a key");
        window.setActions({&run, &bigger, &none});
        window.showPage(HelpWindow::kShortcuts.toString());
        const auto has = [&](const char *part) { return text(window).contains(QString::fromUtf8(part)); };
        QVERIFY(has("F5") && has("Run") && has("Start <it>") && !has("(F5)") && !has("&Run"));
        QVERIFY(has("Ctrl++") && has("Ctrl+=") && has("Larger text"));
        QVERIFY(!has("Without a key"));

        run.setShortcut(Qt::Key_F9);
        run.setText("Pause");
        QTRY_VERIFY(has("F9") && has("Pause") && !has("Run"));

        // Many changes at once, as in a language switch, lay the page out once.
        QSignalSpy changes(window.findChild<QTextBrowser *>("text"), &QTextBrowser::textChanged);
        run.setText("Resume");
        QTRY_VERIFY(has("Resume"));
        const qsizetype perReload = changes.size();
        changes.clear();
        for (int i = 0; i < 50; ++i)
            run.setText(QStringLiteral("Pause %1").arg(i));
        QTRY_VERIFY(has("Pause 49"));
        QCOMPARE(changes.size(), perReload);
        {
            QAction gone;
            gone.setText("Gone");
            gone.setShortcut(Qt::Key_F2);
            window.setActions({&gone});
            QVERIFY(has("Gone") && !has("Pause"));
        }
        QTRY_VERIFY(!has("Gone"));
        run.setText("Nobody asks"); // No longer among them.
        QVERIFY(!has("Nobody asks"));
    }

    void keyboardReachesAll()
    {
        HelpWindow window;
        QVERIFY(!window.isModal());
        window.showPage("failure-model.md");
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        QVERIFY(pages(window)->hasFocus());
        QTest::keyClick(pages(window), Qt::Key_Down);
        QCOMPARE(window.page(), "glossary.md");
        auto *browser = window.findChild<QTextBrowser *>("text");
        QTest::keyClick(pages(window), Qt::Key_Tab);
        QVERIFY(browser->hasFocus());
        window.resize(600, 300);
        QTest::keyClick(browser, Qt::Key_PageDown);
        QTRY_VERIFY(browser->verticalScrollBar()->value() > 0);
        // Another page begins at its top.
        QTest::keyClick(pages(window), Qt::Key_Up);
        QCOMPARE(browser->verticalScrollBar()->value(), 0);
        QTest::keyClick(browser, Qt::Key_Escape);
        QVERIFY(!window.isVisible());
        window.showPage(HelpWindow::kShortcuts.toString());
        QVERIFY(window.isVisible());
        QCOMPARE(window.page(), HelpWindow::kShortcuts.toString());
        QTest::keyClick(pages(window), Qt::Key_Escape);
        QVERIFY(!window.isVisible());
    }

    SLOW void languageAndThemeSwitchLive()
    {
        HelpWindow window;
        window.resize(600, 300);
        window.showPage("glossary.md");
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        auto *browser = window.findChild<QTextBrowser *>("text");
        browser->verticalScrollBar()->setValue(50);
        applyScheme(Scheme::Dark);
        QApplication::processEvents();
        QCOMPARE(browser->verticalScrollBar()->value(), 50);
        applyScheme(Scheme::Light);
        Language::use("ko");
        QApplication::processEvents();
        QCOMPARE(window.page(), "glossary.md");
        QVERIFY(text(window).contains("멱등성 키"));
        window.showPage("failure-model.md");
        QVERIFY(text(window).contains("섹터"));
    }
};

RETRYLAB_TEST(TestHelpWindow)
#include "tst_helpwindow.moc"

#include "export/figurefile.h"
#include "export/sheetdialog.h"
#include "pages/designs/breakview.h"
#include "pages/designs/chaosplot.h"
#include "ui/pages/designs/breakpagetest.h"

#include <QAbstractItemModelTester>
#include <QPlainTextEdit>
#include <QSpinBox>

using namespace retrylab;

/// Kills by chance under "Search deeper", in the real window: real ones, and a story replayed in the lab.
class TestChaosPage : public QObject, private BreakPageTest
{
    Q_OBJECT
    QString amount(Verdict verdict) const
    {
        const auto &all = endings()->endings();
        const auto row = std::find_if(all.begin(), all.end(), [=](const SearchOutcome &one) { return one.verdict == verdict; }) - all.begin();
        return endings()->item(int(row))->data(Qt::AccessibleTextRole).toString().section(QStringLiteral(", "), 1, 1);
    }

    void turnToPage(QStringView design, int kills)
    {
        open();
        chooseDesign(design);
        turnToSearch();
        chooseWay(Way::Chance);
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), findDesign(design)->title());
        auto *field = find<QSpinBox>("chaosKills");
        field->setFocus();
        field->selectAll();
        QTest::keyClicks(field, QString::number(kills));
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(field->value(), kills);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void rightDesignShowsNoFault()
    {
        turnToPage(u"one-commit", 40);
        QAbstractItemModelTester tester(endings()->model());
        press("run");
        QVERIFY(isTrying());
        QTRY_VERIFY(!isTrying());
        for (Verdict bad : {Verdict::Half, Verdict::Duplicate, Verdict::Lost, Verdict::Corrupt})
            QCOMPARE(amount(bad), QStringLiteral("0"));
        QVERIFY(amount(Verdict::Once).toInt() > 10);
        QVERIFY(!find<ChaosPlot>()->samples().isEmpty());
        QCOMPARE(storyRows().size(), 0);
        QVERIFY(!find<QPushButton>("replay")->isEnabled());
    }

    void storyOfAFaultIsReplayedInTheLab()
    {
        turnToPage(u"record-first", 30);
        press("run");
        QTRY_VERIFY(!isTrying());
        QCOMPARE(endings()->chosen()->verdict, Verdict::Lost); // The fault is shown without a click.
        QVERIFY2(storyRows().size() < 20 && !storyRows().filter("killed").isEmpty(), qPrintable(storyRows().join(u'\n')));
        // It can be taken along: the lines and the story as a figure, the numbers as text.
        QCOMPARE(find<BreakView>()->figureContent().parts(), (QList{FigurePart::Chaos, FigurePart::Order}));
        QVERIFY(checkCharacters(Figure(find<BreakView>()->figureContent(), {})));
        QTest::keyClick(m_window.get(), Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        auto *text = find<SheetDialog>();
        QVERIFY(text && text->findChild<QPlainTextEdit *>()->toPlainText().contains(verdictWord(Verdict::Lost)));
        text->close();
        fullSpeed();
        click<QPushButton>("replay");
        QCOMPARE(find<QTabBar>("pages")->currentIndex(), int(MainWindow::Page::Lab));
        QTRY_VERIFY(now().kill());
        settle();
        QCOMPARE(now().verdict(), Verdict::Lost);
    }

    void canBeCancelledAndForgets()
    {
        turnToPage(u"effect-only", 100'000);
        press("run");
        QTRY_VERIFY(amount(Verdict::Duplicate).toInt() > 0);
        trigger("stopTraffic");
        QTRY_VERIFY(!isTrying());
        QVERIFY(storyRows().size() > 0);
        QTest::keyClick(find<QSpinBox>("chaosSeed"), Qt::Key_Up); // Another question: the answers go.
        QCOMPARE(amount(Verdict::Duplicate), QStringLiteral("0"));
        QCOMPARE(storyRows().size(), 0);
        press("run"); // The window can be closed in the middle.
        QTRY_VERIFY(amount(Verdict::Duplicate).toInt() > 0);
        m_window.reset();
        QCOMPARE(childProcesses(), QList<qint64>());
    }
};

RETRYLAB_TEST(TestChaosPage)
#include "tst_chaospage.moc"

// What is on screen reaches the clipboard, a figure and the lecture.
#include "export/figuredialog.h"
#include "export/figurefile.h"
#include "export/partimage.h"
#include "export/parttext.h"
#include "export/shownpart.h"
#include "model/experiment/clientmode.h"
#include "pages/crash/presentation/runlist.h"
#include "pages/crash/presentation/sidebyside.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/timeline/timelineview.h"

#include <QClipboard>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStatusBar>
#include <QTableWidget>

using namespace retrylab;

class TestCopy : public QObject, private WindowTest
{
    Q_OBJECT

    static const QMimeData &copied() { return *QGuiApplication::clipboard()->mimeData(); }
    TimelineView &diagram() const { return *m_window->view().findChild<TimelineView *>(); }
    LectureController &lecture() const { return m_window->view().lecture(); }

    void runWith(QStringView design, ClientMode mode = ClientMode::Continuous, int clients = 0)
    {
        Experiment experiment = LabTest::experiment(design, "before-insert-record");
        if (clients > 0)
            setClientsWithDefaults(experiment, clients, mode);
        if (experiment.isTraffic())
            experiment.trafficRequests = 40;
        m_window->view().setExperiment(experiment);
        fullSpeed();
        press("run");
        settle();
    }

    QImage pressCopy(QWidget *focus) const
    {
        QGuiApplication::clipboard()->clear();
        focus->setFocus();
        QTest::keySequence(m_window.get(), QKeySequence::Copy);
        return QGuiApplication::clipboard()->image();
    }

    /// Chooses an entry of the context menu, and returns all entries.
    QList<QAction *> rightClick(QWidget *widget, int entry = 0) const
    {
        const QPoint centre = widget->rect().center();
        QContextMenuEvent event(QContextMenuEvent::Mouse, centre, widget->mapToGlobal(centre));
        QApplication::sendEvent(widget, &event);
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        if (!menu)
            return {};
        QList<QAction *> actions = menu->actions();
        clickInMenu(*menu, actions.value(entry));
        return actions;
    }

    /// Saves the lecture with a text slide at its end, and opens the file instead.
    void reopenLecture()
    {
        const QString path = m_folder->filePath("lecture.retrylab");
        QVERIFY(saveRuns({find<RunList>()->runs().constLast(), SavedRun()}, path));
        find<RunList>()->clear();
        m_window->openGiven(path);
        QTRY_COMPARE(find<RunList>()->count(), 2);
    }

    /// The kept view comes after the result, and before the next step.
    void present(const std::function<bool()> &isKeptViewShown)
    {
        QVERIFY(isKeptViewShown());
        m_window->setPresenting(true);
        QVERIFY(m_window->view().playback().hasUnrevealed());
        for (int i = 0; i < 40 && m_window->view().playback().hasUnrevealed(); ++i) {
            QVERIFY(!isKeptViewShown());
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        }
        QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QVERIFY(isKeptViewShown());
        QVERIFY(!imageOfPage(*m_window).isNull());
        QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QVERIFY(lecture().showsText() && imageOfPage(*m_window).isNull());
        QTest::keyClick(m_window.get(), Qt::Key_PageUp);
        QVERIFY(!lecture().showsText() && isKeptViewShown());
        m_window->setPresenting(false);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void cleanup() { tidyUp(); }

    void aCopiedHeadlineKeepsItsCaveat()
    {
        runWith(u"effect-first");
        auto *bar = m_window->view().findChild<HeadlineBar *>();
        Headline headline{Headline::Kind::Verdict, "Requests: 6. None duplicated or lost.", {}, Verdict::Once};
        bar->showHeadline(headline);
        const int without = imageOfPage(*m_window).height();
        headline.detail = "Only 2 of 5 kill points have been hit.";
        bar->showHeadline(headline);
        QVERIFY(imageOfPage(*m_window).height() > without);
        bar->showHeadline(headline, "Votes for 0: 3");
        QVERIFY(bar->lines().second.startsWith("Votes") && bar->lines().second.endsWith(headline.detail));
    }

    void copiesPicturesTablesAndText()
    {
        runWith(u"effect-first");
        const QImage page = pressCopy(&diagram());
        QCOMPARE(qRound(page.dotsPerMeterX() * 0.0254), 300);
        QVERIFY(page.width() > 1500 && page.width() <= 1890 && !copied().hasText());
        QCOMPARE(m_window->statusBar()->currentMessage(), "Picture copied.");

        auto *jobs = find<QTableView>("jobs");
        jobs->selectRow(1);
        QVERIFY(!pressCopy(jobs).isNull());
        QCOMPARE(copied().text().count(u'\n'), 3);
        QCOMPARE(copied().html().count("<tr>"), 3);
        QVERIFY(jobs->selectionModel()->isRowSelected(1));

        auto *path = find<QLabel>("fileStatus");
        path->setSelection(0, 3);
        QVERIFY(pressCopy(path).isNull());
        QCOMPARE(copied().text(), path->text().left(3));
        openPanel("showExplanation");
        find<QTextEdit>("why")->selectAll();
        QVERIFY(pressCopy(find<QTextEdit>("why")).isNull());
        QCOMPARE(copied().text(), label("why"));
        {
            QPlainTextEdit editor("code", &m_window->view());
            editor.show();
            QVERIFY(!pressCopy(&editor).isNull());
            editor.selectAll();
            QVERIFY(pressCopy(&editor).isNull());
            QCOMPARE(copied().text(), "code");
        }

        QVERIFY(rightClick(find<QTableView>("requests")->viewport(), 1).contains(find<QAction>("deleteRecords")));
        QVERIFY(copied().text().contains("\trid\t") && !copied().hasImage());
        QCOMPARE(rightClick(&diagram()).size(), 1);
        QVERIFY(copied().hasImage() && !copied().hasText());
    }

    void copiesOnlyWhatIsShown()
    {
        runWith(u"effect-first");
        const QImage end = imageOfPart(diagram());
        const QRect addButton = find<QPushButton>("addRun")->geometry();
        find<QSlider>("rewind")->setValue(4);
        QVERIFY(imageOfPart(diagram()) != end);
        pressCopy(find<QTableView>("jobs"));
        QCOMPARE(copied().text().count(u'\n'), 1);
        QCOMPARE(m_window->view().figureContent().position, 4);
        QVERIFY(!isUsualPart(FigurePart::Matrix, m_window->view().figureContent()));
        QVERIFY(find<QPushButton>("addRun")->isVisible() && find<QPushButton>("resume")->isVisible());
        QCOMPARE(find<QPushButton>("addRun")->geometry(), addButton);

        m_window->view().setHidesOutcomes(true);
        pressCopy(find<QTableView>("matrix"));
        QCOMPARE(copied().text().count("\t?\t?\n"), 5);
    }

    void cellsStayText()
    {
        QTableWidget table(1, 2);
        table.setItem(0, 0, new QTableWidgetItem("=1+1"));
        table.setItem(0, 1, new QTableWidgetItem("<b>한\t글\n%1"));
        QVERIFY(PartText::of(table).tabSeparated().endsWith("\t'=1+1\t<b>한 글 %1\n"));
        QVERIFY(PartText::of(table).html().contains("<td>&lt;b&gt;한 글 %1</td>"));
        table.item(0, 1)->setText("}\\한");
        QVERIFY(PartText::of(table).rtf().contains("\\u125\\'3f\\u92\\'3f\\u-10916\\'3f}"));
    }

    void keepsTheSelectedRequest_data()
    {
        QTest::addColumn<bool>("isTraffic");
        QTest::newRow("traffic") << true;
        QTest::newRow("several clients") << false;
    }
    void keepsTheSelectedRequest()
    {
        QFETCH(bool, isTraffic);
        runWith(u"effect-first", isTraffic ? ClientMode::Continuous : ClientMode::DifferentRequests, 5);
        const FigureContent overview = m_window->view().figureContent();
        QCOMPARE(overview.parts().contains(FigurePart::Verdict), isTraffic);
        QVERIFY(!isTraffic || Figure(overview, {}).size().height() < 130 * 96 / 25.4);
        QVERIFY(!diagram().pickRequest(1000));
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(&diagram(), key);
        QCOMPARE(m_window->view().figureContent().request, 1);
        QVERIFY(figureImage(Figure(m_window->view().figureContent(), {}), 1) != figureImage(Figure(overview, {}), 1));

        click<QPushButton>("addRun");
        reopenLecture();
        QCOMPARE(figureContentOf(*find<RunList>()->current()).request, 1);
        present([this] { return diagram().openedRequest() == 1; });
    }

    void keepsTheComparison()
    {
        runWith(u"effect-first");
        click<QPushButton>("addRun");
        click<QPushButton>("sideBySideWanted");
        QVERIFY(!lecture().comparison()); // Not with itself.
        runWith(u"one-commit");
        click<QPushButton>("addRun");
        click<QPushButton>("sideBySideWanted");
        trigger("addToLecture");
        QCOMPARE(find<RunList>()->count(), 3);
        reopenLecture();
        const FigureContent content = figureContentOf(*find<RunList>()->current());
        QVERIFY(content.showsComparison());
        QCOMPARE(content.clock->run(0).experiment().design.id, "effect-first");
        QCOMPARE(content.clock->run(1).experiment().design.id, "one-commit");

        // The list keeps its place and the focus beside a run, a text slide and a comparison.
        auto *list = find<QListWidget>("runs");
        click<QPushButton>("endSideBySide");
        const auto top = [&] {
            QCoreApplication::processEvents();
            return list->mapTo(m_window.get(), QPoint()).y();
        };
        const int besideRun = top();
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Up}) {
            QTest::keyClick(list, key);
            QCOMPARE(top(), besideRun);
            QVERIFY(list->isVisible() && list->hasFocus());
        }
        present([this] { return lecture().comparison() != nullptr; });
    }
};

RETRYLAB_TEST(TestCopy)
#include "tst_copy.moc"

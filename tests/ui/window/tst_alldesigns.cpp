#include "course/lessons/course.h"
#include "export/figuredialog.h"
#include "export/sheetdialog.h"
#include "pages/course/courselist.h"
#include "pages/course/lessonsview.h"
#include "pages/designs/designtable.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"

#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>

using namespace retrylab;

/// The table of guarantees: on the page "Designs", in the supplied lecture and in the course's summary.
class TestAllDesigns : public QObject, WindowTest
{
    Q_OBJECT

    GuaranteeView &table() const
    {
        const auto views = m_window->findChildren<GuaranteeView *>();
        const auto shown = std::ranges::find_if(views, &QWidget::isVisible);
        if (shown == views.end())
            qFatal("no table is shown");
        return **shown;
    }
    QModelIndex cell(QStringView design, FaultClass fault) const
    {
        const QList<DesignGuarantees> &rows = table().table().rows;
        const auto row = std::ranges::find_if(rows, [design](const DesignGuarantees &one) { return one.design.id == design; });
        return table().model()->index(int(row - rows.begin()), 1 + int(fault));
    }
    void clickCell(const QModelIndex &index) const
    {
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, table().visualRect(index).center());
    }
    void playLostJob()
    {
        QTRY_COMPARE(cell(u"record-first", FaultClass::Kill).data().toString(), "∅ lost");
        clickCell(cell(u"record-first", FaultClass::Kill));
        QTRY_VERIFY(now().experiment().design.id == "record-first" && now().hasEnded());
        QCOMPARE(now().verdict(), Verdict::Lost);
        QVERIFY(m_window->view().findChild<QTableView *>("jobs")->isVisible());
    }
    GuaranteeSource &source() const { return find<DesignTable>()->findChild<GuaranteePanel *>()->source(); }
    QString advice() const { return find<DesignTable>()->findChild<HeadlineBar *>()->headline().whole(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Lesson progress is saved there.
        openWindow({1024, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void itOpensWithTheChapterAndPlaysAFailure()
    {
        const Experiment own = m_window->view().experiment();
        showDesigns();
        QCOMPARE(table().model()->rowCount(), 12); // Eleven designs, with two rows for the outbox.
        QCOMPARE(m_window->size(), QSize(1024, 768));
        playLostJob();
        QVERIFY(!find<DesignTable>()->isVisible() && !source().isSearching());
        click<QToolButton>("ownSettings");
        QCOMPARE(m_window->view().experiment(), own);
    }

    SLOW void theSwitchesChangeTheSearch()
    {
        showDesigns();
        chooseIn("shownDesigns", "which to use for retries after the record has expired");
        QTRY_COMPARE(cell(u"job-with-key", FaultClass::PowerCut).data().toString(), "∅ lost\nholds with EXTRA");
        chooseIn("tableLevel", "EXTRA");
        QTRY_COMPARE(cell(u"job-with-key", FaultClass::PowerCut).data().toString(), "✓ holds");
        chooseIn("tableJournal", "WAL");
        chooseIn("shownDesigns", "which to use for an email or another message");
        QVERIFY(advice().contains("outbox and relay") && advice().contains("at-least-once"));
        QTRY_COMPARE(designCell(FaultClass::Race).data().toString(), "×2 duplicate");
        QTest::keyClick(&table(), Qt::Key_Down);
        QCOMPARE(table().currentIndex().data().toString(), "outbox and relay\n(receiver deduplicates by key)");
        QTRY_COMPARE(designCell(FaultClass::Race).data().toString(), "✓ holds");
        QTest::keyClick(&table(), Qt::Key_Right);
        QTest::keyClick(&table(), Qt::Key_Right);
        QVERIFY(label("guaranteeDetail").contains("every interleaving of two relays"));
        click<QPushButton>("useDesign");
        const Experiment &chosen = m_window->view().settings().own();
        QCOMPARE(chosen.design.id, "outbox");
        QVERIFY(GuaranteeSettings::of(chosen) == (GuaranteeSettings{Journal::Wal, Synchronous::Extra, true}));
    }

    void everyListStartsWithTheUsersOwn()
    {
        showDesigns();
        const QString title = "<b>mine</b>";
        auto *field = find<QLineEdit>("designTitle");
        field->selectAll();
        QTest::keyClicks(field, title);
        QTest::keyClick(field, Qt::Key_Return);
        selectDesignRow(*findDesign(u"effect-only"));
        for (const char *list : {"the main designs", "all designs", "which to use for an email or another message"}) {
            chooseIn("shownDesigns", list);
            QCOMPARE(table().model()->index(0, 0).data().toString(), title);
        }
    }

    void quittingWhileItIsOpenCallsNoDestroyedWidget()
    {
        showDesigns();
        const QSignalSpy changes(&source(), &GuaranteeSource::changed);
        m_window.reset();
        QCOMPARE(changes.size(), 0);
    }

    SLOW void itIsCopiedAndExported()
    {
        Q_EMIT m_window->view().adviceWanted();
        chooseIn("shownDesigns", "which to use for retries after the record has expired");
        QVERIFY(advice().startsWith("Recommended: one COMMIT, old requests refused"));
        QTRY_VERIFY(!source().isSearching());
        table().setFocus();
        trigger("copyShown");
        const QMimeData *copied = QGuiApplication::clipboard()->mimeData();
        QVERIFY(copied->hasImage() && copied->text().contains("synchronous FULL"));
        QVERIFY(copied->text().contains("key stored on the job\t✓ holds\t✓ holds\t✓ holds\t∅ lost holds with EXTRA\t✓ holds\n"));
        QTest::keyClick(m_window.get(), Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(find<SheetDialog>()->findChild<QPlainTextEdit *>()->toPlainText().contains("holds"));
        find<SheetDialog>()->close();
        QTest::keyClick(m_window.get(), Qt::Key_E, Qt::ControlModifier);
        const QString path = m_folder->filePath("table.png");
        find<FigureDialog>()->saveAs(path);
        QTRY_VERIFY(!QImage(path).isNull());
    }

    SLOW void theSuppliedLectureShowsItOnOneScreen()
    {
        presentSlides({{.recording = {}, .scenario = "guarantees"}});
        m_window->showNormal(); // The offscreen screen is smaller than any projector.
        m_window->resize(1024, 768);
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(cell(u"one-commit", FaultClass::PowerCut).data().toString() == "✓ holds");
        for (const QString &language : Language::all()) {
            Language::use(language);
            QTRY_VERIFY(table().hasRoomForLabels() && table().verticalHeader()->length() <= table().viewport()->height());
            QVERIFY(table().fontInfo().pixelSize() >= 12);
        }
        Language::use("en");
        playLostJob();
    }

    void theCourseSummaryShowsIt()
    {
        m_window->showPage(MainWindow::Page::Lessons);
        QVERIFY(!find<GuaranteePanel>()->source().isSearching());
        auto *list = dynamic_cast<CourseList *>(find<LessonsView>()->findChild<QTreeWidget *>());
        QTRY_VERIFY(list->topLevelItemCount() > 0);
        list->open(kCourseSummaryId.toString());
        QCOMPARE(table().table().settings.synchronous, Synchronous::Extra);
        QTRY_VERIFY(table().verticalHeader()->length() <= table().viewport()->height());
        playLostJob();
    }
};

RETRYLAB_TEST(TestAllDesigns)
#include "tst_alldesigns.moc"

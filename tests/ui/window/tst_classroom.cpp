#include "export/figuredialog.h"
#include "export/sheetdialog.h"
#include "pages/lab/labview.h"
#include "ui/window/windowtest.h"
#include "views/timeline/timelineview.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QLineEdit>
#include <QMenuBar>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QStatusBar>

using namespace retrylab;

/// What the window does for a lecture: pictures, tables as text, the presentation.
class TestClassroom : public QObject, private WindowTest
{
    Q_OBJECT

    void runOnce()
    {
        open();
        openPanel("showGuarantees");
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!m_window->view().figureContent().outcomes.isEmpty());
    }
    void key(Qt::Key which, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(m_window.get(), which, modifiers); }
    QSize previewSize(FigureDialog &dialog) const
    {
        return dialog.findChild<QScrollArea *>("preview")->widget()->size();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void theFigureDialogDoesNotCoverAPresentation()
    {
        runOnce();
        key(Qt::Key_E, Qt::ControlModifier);
        const auto *dialog = find<FigureDialog>();
        QVERIFY(dialog && dialog->isVisible());
        const QList<QAction *> actions = m_window->findChildren<QAction *>();
        const auto present = std::ranges::find(actions, QKeySequence(Qt::Key_F11), &QAction::shortcut);
        QVERIFY(present != actions.end());
        (*present)->trigger();
        QVERIFY(!dialog->isVisible());
        (*present)->trigger();
        QVERIFY(dialog->isVisible());
    }

    void figureOfThePage()
    {
        runOnce();
        key(Qt::Key_E, Qt::ControlModifier);
        auto *dialog = find<FigureDialog>();
        QVERIFY(dialog && dialog->isVisible());
        QTRY_VERIFY(previewSize(*dialog).height() > 200);
        const QSize whole = previewSize(*dialog);
        QVERIFY(dialog->findChild<QCheckBox *>("matrix") && !dialog->findChild<QCheckBox *>("matrix")->isChecked());
        QTest::mouseClick(dialog->findChild<QCheckBox *>("tables"), Qt::LeftButton, {}, {8, 8});
        QTRY_VERIFY(previewSize(*dialog).height() < whole.height());

        QTest::mouseClick(dialog->findChild<QPushButton *>("copy"), Qt::LeftButton);
        const QMimeData *copied = QApplication::clipboard()->mimeData();
        QVERIFY(copied->hasImage());
        QVERIFY(copied->data("image/svg+xml").contains("<svg"));

        for (const char *name : {"a.png", "a.pdf", "a.svg"}) {
            const QString path = m_folder->filePath(name);
            dialog->saveAs(path);
            QTRY_VERIFY(QFileInfo(path).size() > 1000);
            QTRY_VERIFY(dialog->findChild<QLabel *>("note")->text().contains(path));
        }
        dialog->saveAs(m_folder->filePath("a.gif"));
        QVERIFY(dialog->findChild<QLabel *>("note")->text().contains("png, pdf, svg"));
        dialog->saveAs(m_folder->filePath("no/such/folder/a.png"));
        QTRY_VERIFY(dialog->findChild<QLabel *>("note")->text().contains("cannot be created"));
        dialog->close();
    }

    void figureDialogRemembersItsChoices()
    {
        FigureContent content;
        content.retention = Retention();
        content.run = Recording{LabTest::experiment(), {}, {}};
        FigureOptions chosen;
        {
            FigureDialog dialog(content, Scheme::Light);
            dialog.findChild<QComboBox *>("preset")->setCurrentIndex(int(FigurePreset::Slide));
            dialog.findChild<QComboBox *>("colours")->setCurrentIndex(2);
            dialog.findChild<QCheckBox *>("periods")->setChecked(false);
            chosen = dialog.options();
        }
        const FigureOptions restored = FigureDialog(content, Scheme::Light).options();
        QVERIFY(restored.isSlide && !restored.parts.contains(FigurePart::Periods));
        QCOMPARE(restored.widthMm, figurePresetWidthMm(FigurePreset::Slide));
        QCOMPARE(restored.scheme, Scheme::Print);
        QCOMPARE(restored.parts, chosen.parts);
    }

    void tablesAsText()
    {
        runOnce();
        key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        auto *dialog = find<SheetDialog>();
        QVERIFY(dialog && dialog->isVisible());
        auto *preview = dialog->findChild<QPlainTextEdit *>("preview");
        auto *table = dialog->findChild<QComboBox *>("table"), *format = dialog->findChild<QComboBox *>("format");
        QVERIFY(preview->toPlainText().startsWith("id,payload,committed,worker,try\n1,report,true,"));
        QTest::keyClick(table, Qt::Key_Down);
        QVERIFY(preview->toPlainText().contains("reader-1,request-7,report,1,true,"));
        QTest::keyClick(table, Qt::Key_Down);
        QVERIFY2(preview->toPlainText().contains("before-commit,one-commit,0,0,nothing,1,1,,,NEW 1,once"), qPrintable(preview->toPlainText()));
        QTest::keyClick(format, Qt::Key_Down); // Markdown
        QVERIFY(preview->toPlainText().startsWith("| case |"));
        QTest::keyClick(format, Qt::Key_Down); // LaTeX
        QVERIFY(preview->toPlainText().contains("\\toprule"));
        QTest::mouseClick(dialog->findChild<QPushButton *>("copy"), Qt::LeftButton);
        QCOMPARE(QApplication::clipboard()->text(), preview->toPlainText());
        const QString path = m_folder->filePath("cases.tex");
        dialog->saveAs(path);
        QTRY_VERIFY(QFileInfo(path).size() > 100);
        dialog->close();
    }

    /// With a design that sends mails there are more tables.
    void outsideTablesAsText()
    {
        open();
        chooseDesign(u"outbox");
        fullSpeed();
        press("run");
        settle();
        key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        auto *dialog = find<SheetDialog>();
        auto *table = dialog->findChild<QComboBox *>("table");
        auto *preview = dialog->findChild<QPlainTextEdit *>("preview");
        table->setCurrentIndex(table->findText("outbox"));
        QVERIFY2(preview->toPlainText().startsWith("id,recipient,text,sent_at,committed,worker,try\n1,reader-1,report,"), qPrintable(preview->toPlainText()));
        table->setCurrentIndex(table->findText("mails"));
        QVERIFY2(preview->toPlainText().startsWith("id,number,recipient,text,worker,try\n1,,reader-1,report,"), qPrintable(preview->toPlainText()));
        QCOMPARE(table->findText("charges"), -1);
        dialog->close();
    }

    void figureOfRetention()
    {
        open();
        m_window->showPage(MainWindow::Page::Retention);
        QTRY_VERIFY(!find<Pages>()->current()->runs().isEmpty());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        key(Qt::Key_E, Qt::ControlModifier);
        for (const char *part : {"periods", "timeline", "matrix"})
            QVERIFY2(find<FigureDialog>()->findChild<QCheckBox *>(part), part);
        find<FigureDialog>()->close();
    }

    /// One key there and back; all is as it was.
    void presentation()
    {
        open();
        const int speedBefore = speed().speed();
        const qreal sizeBefore = m_window->font().pointSizeF();
        const QWidget *setup = &killPoints();
        const auto isEveryday = [&] {
            return m_window->menuBar()->isVisible() && m_window->statusBar()->isVisible() && setup->isVisible()
                && !m_window->isFullScreen() && qFuzzyCompare(m_window->font().pointSizeF(), sizeBefore) && speed().speed() == speedBefore;
        };
        QVERIFY(isEveryday());
        key(Qt::Key_F11);
        QVERIFY(m_window->isFullScreen() && !m_window->menuBar()->isVisible() && !setup->isVisible());
        QTRY_VERIFY(m_window->font().pointSizeF() > sizeBefore * 1.3);
        QCOMPARE(speed().speed(), speedBefore);
        // The keys of the hidden menus work; the text goes from 80 % to 250 %.
        for (int i = 0; i < 20; ++i)
            key(Qt::Key_Plus, Qt::ControlModifier);
        QTRY_VERIFY(qFuzzyCompare(m_window->font().pointSizeF(), sizeBefore * 2.5));
        for (int i = 0; i < 20; ++i)
            key(Qt::Key_Minus, Qt::ControlModifier);
        QTRY_VERIFY(qFuzzyCompare(m_window->font().pointSizeF(), sizeBefore * 0.8));
        key(Qt::Key_Escape);
        QTRY_VERIFY(isEveryday());
    }

    /// A presenter's remote control steps; Run goes on slowly, and stops at once.
    void pauseIsInstant()
    {
        open();
        key(Qt::Key_F11);
        key(Qt::Key_PageDown);
        QTRY_VERIFY(!now().clients().isEmpty());
        key(Qt::Key_F5); // Goes on.
        QCOMPARE(m_window->session().state(), LabSession::State::Running);
        key(Qt::Key_F5);
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
        // What was on its way has come when a later answer is here; after it, nothing happens by itself.
        const int before = now().eventCount();
        key(Qt::Key_PageDown);
        QTRY_VERIFY(now().eventCount() > before);
        QVERIFY(!now().hasEnded());
    }

    /// Nothing is cut off the screen of an old projector, in either language.
    void fitsAnOldProjector_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << "en";
        QTest::newRow("Korean") << "ko";
    }
    void fitsAnOldProjector()
    {
        QFETCH(QString, language);
        Language::use(language);
        open(WorkerPool::defaultProgram(), {1024, 768});
        for (int i = 0; i < 20; ++i) {
            QVERIFY2(m_window->minimumSizeHint().width() <= 1024 && m_window->minimumSizeHint().height() <= 768,
                     qPrintable(QStringLiteral("%1 x %2 at step %3").arg(m_window->minimumSizeHint().width()).arg(m_window->minimumSizeHint().height()).arg(i)));
            key(Qt::Key_Plus, Qt::ControlModifier);
        }
    }
};

RETRYLAB_TEST(TestClassroom)
#include "tst_classroom.moc"

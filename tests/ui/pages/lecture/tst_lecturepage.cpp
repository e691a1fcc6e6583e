#include "export/lecture/slide.h"
#include "export/lecturepages.h"
#include "pages/lecture/editor/slidelist.h"
#include "pages/lecture/lectureview.h"
#include "ui/window/presentingtest.h"
#include "export/lecture/settingstext.h"
#include "model/experiment/clientmode.h"
#include "pages/lecture/presenting/presentation.h"
#include "widgets/linebreaks.h"
#include "widgets/sentencefield.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTableView>

using namespace retrylab;

/// The slide editor.
class TestLecturePage : public QObject, private PresentingTest
{
    Q_OBJECT

    static SavedRun slide(QStringView design, const QString &name)
    {
        const Experiment experiment = LabTest::experiment(design, "before-insert-record");
        return {.recording = {experiment, {}, LabTest().run(experiment).events()}, .name = name};
    }
    void edit(const QList<SavedRun> &slides)
    {
        lecture().open(slides);
        showLecturePage();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    SlideList &list() const { return *find<SlideList>(); }
    SlidePreview &preview() const { return *find<SlidePreview>(); }
    QStringList titles() const
    {
        QStringList all;
        for (int row = 0; row < list().count(); ++row)
            all << list().titleAt(row);
        return all;
    }
    void clickSlide(int row, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::mouseClick(list().viewport(), Qt::LeftButton, modifiers, list().visualItemRect(list().item(row)).center());
    }
    void type(const char *field, const QString &text) const
    {
        find<QPlainTextEdit>(field)->setFocus();
        QTest::keyClicks(find<QPlainTextEdit>(field), text);
    }
    /// As a keyboard sends it, with the shortcuts first.
    void keyInWindow(Qt::Key which, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(m_window->windowHandle(), which, modifiers);
    }
    /// Compares the preview with a page of the PDF's document.
    void verifyPreviewIsPage(int page) const
    {
        QTRY_VERIFY(preview().isUpToDate());
        finishLayout();
        const QImage shown = preview().grab().toImage().convertToFormat(QImage::Format_RGB32);
        const QSize size = SlidePreview::pageSize.scaled(shown.size() - QSize(2, 2), Qt::KeepAspectRatio);
        QImage exported(size, QImage::Format_RGB32);
        exported.fill(Qt::white);
        QPainter painter(&exported);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(size.width() / 1280.0, size.width() / 1280.0);
        lectureSlides(lecture().slides(), Scheme::Light).pages.at(page)(painter);
        QVERIFY(shown.copy({QPoint((shown.width() - size.width()) / 2, 1), size}) == exported);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openForClass();
        m_window->view().setAsks(false);
    }
    void cleanup()
    {
        m_window->appearance().setPresenting(false);
        tidyUp();
    }

    void withoutALectureItOffersTheSuppliedOne()
    {
        QVERIFY(!find<LectureView>()); // Start-up does not create it.
        key(Qt::Key_6, Qt::ControlModifier);
        click<QPushButton>("openSuppliedLecture");
        QTRY_COMPARE(list().count(), chapterScenarios().size());
        QVERIFY(list().isVisible() && !lecture().isChanged());
        QStringList exports;
        for (const QAction *entry : find<QToolButton>("exportLecture")->menu()->actions().first(3))
            exports << entry->text();
        QCOMPARE(exports, (QStringList{"Slides (PDF)…", "Slides (PowerPoint)…", "Web page…"}));
        trigger("closeLecture");
        click<QPushButton>("startLecture");
        QTRY_VERIFY(find<QPlainTextEdit>("slideName")->hasFocus());
        QCOMPARE(titles(), QStringList{"Untitled slide"});
    }

    void thePreviewIsTheExportedSlide()
    {
        edit({{.recording = {}, .name = "Week 7"}, slide(u"effect-first", "Two commits")});
        verifyPreviewIsPage(0);
        clickSlide(1);
        verifyPreviewIsPage(1);
        type("conclusion", "Two jobs."); // A field of the answer turns to that side.
        verifyPreviewIsPage(2);
        type("slideCaption", "Killed between them.");
        verifyPreviewIsPage(1);
        QCOMPARE(m_window->session().timeline().latest().clients().size(), 0); // Editing runs nothing.
    }

    void typingAndSelectingDoNotDraw()
    {
        int drawn = 0;
        SlidePreview counting([&drawn](const SlideSide &, Scheme) {
            ++drawn;
            return QList<SlidePreview::Painting>();
        });
        counting.show();
        for (int row = 0; row < 5; ++row)
            counting.setSide(SlideSide{{}, row / 2, 3});
        QCOMPARE(drawn, 0);
        QTRY_VERIFY(counting.isUpToDate());
        QCOMPARE(drawn, 1);
    }

    void everyFieldHasALabelAndReachesTheSlide()
    {
        edit({slide(u"effect-first", {}), slide(u"one-commit", "The fix")});
        clickSlide(1);
        for (const char *name : {"slideCaption", "slideWording", "answerTitle", "conclusion"})
            type(name, name);
        chooseIn("slideQuestion", "The last reply");
        chooseIn("slideAskedAt", "Just after the crash");
        chooseIn("slidePicture", "Tables and storage layers");
        chooseIn("slideComparison", "1. " + list().titleAt(0));
        find<QCheckBox>("slideLive")->click();
        find<QCheckBox>("slideOptional")->click();
        const SavedRun saved = readRuns(writeRuns(lecture().slides()), "lecture")->constLast();
        QCOMPARE((QStringList{saved.words, saved.question, saved.answerTitle, saved.conclusion}),
                 (QStringList{"slideCaption", "slideWording", "answerTitle", "conclusion"}));
        QVERIFY(saved.options == (SlideOptions{.question = SlideOptions::Question::LastReply,
                                               .askedAt = SlideOptions::AskedAt::AfterCrash,
                                               .showsTimeline = false,
                                               .showsStorage = true,
                                               .isOptional = true,
                                               .runsLive = true}));
        QCOMPARE(saved.comparedRun->experiment.design.id, "effect-first");
        QCOMPARE(list().titleAt(1), "The fix (optional) (comparison)");

        QList<const QWidget *> labelled;
        for (const QLabel *label : find<LectureView>()->findChildren<QLabel *>())
            labelled << (label->isVisible() && !label->text().isEmpty() ? label->buddy() : nullptr);
        for (const QWidget *field : find<LectureView>()->findChildren<QWidget *>()) {
            if (!field->isHidden() && (field->inherits("QPlainTextEdit") || field->inherits("QComboBox")))
                QVERIFY2(labelled.contains(field), qPrintable(field->objectName()));
        }
    }

    void aComparisonHasNoChoiceOfPicture()
    {
        edit({slide(u"effect-first", {}), slide(u"one-commit", "The fix")});
        clickSlide(1);
        chooseIn("slidePicture", "Tables");
        chooseIn("slideComparison", "1. " + list().titleAt(0));
        QVERIFY(!find<QWidget>("slidePicture")->isVisible() && slideOf(*lecture().current()).options.showsTimeline);
        chooseIn("slideComparison", "No other run");
        QVERIFY(find<QWidget>("slidePicture")->isVisible() && !slideOf(*lecture().current()).options.showsTimeline);
    }

    void aComparisonShowsRunABeforeItAsksAboutRunB()
    {
        m_window->view().setAsks(true);
        SavedRun pair = slide(u"one-commit", "The fix");
        pair.comparedRun = slide(u"effect-first", {}).recording;
        presentSlides({{.recording = {}, .name = "Week 7"}, pair});
        for (const Qt::Key arrival : {Qt::Key_PageDown, Qt::Key_PageUp}) {
            if (arrival == Qt::Key_PageUp) {
                key(Qt::Key_PageDown);
                QTRY_VERIFY(isAsking());
                QCOMPARE(label("slideTitle"), "Run B: The fix");
            }
            key(arrival);
            QVERIFY(label("slideTitle").startsWith("Run A: effect first") && place() == "2 of 2");
            QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
            QVERIFY(!isAsking() && m_window->presentation().isBeforeAnswer());
        }
        key(Qt::Key_PageUp);
        QCOMPARE(textSlide(), "Week 7");
    }

    void withoutACaptionTheExportedSettingsStayAboveTheRun()
    {
        const SavedRun own = slide(u"effect-first", "Two commits");
        presentSlides({own});
        for (int stop = 0; stop < 3; ++stop) {
            QVERIFY(find<QLabel>("slideSettings")->isVisible());
            QCOMPARE(label("slideSettings"), settingsLine(stepSettings(own)));
            key(Qt::Key_PageDown);
        }
    }

    void aLargeRunKeepsTheScopesThatDistinguishItsRecords()
    {
        Experiment crowd = LabTest::experiment(u"one-commit");
        setClientsWithDefaults(crowd, 40, ClientMode::DifferentRequests);
        presentSlides({{.recording = {crowd, {}, LabTest().run(crowd).events()}, .name = "Crowd"}});
        key(Qt::Key_PageDown);
        finishLayout();
        const QTableView *records = m_window->view().findChild<QTableView *>("requests");
        QCOMPARE(records->model()->headerData(1, Qt::Horizontal).toString(), "scope");
        QVERIFY(records->isVisible() && !records->isColumnHidden(1));
    }

    void aFieldShowsItsWholePlaceholder()
    {
        SentenceField field;
        field.resize(150, 40);
        field.show();
        const int usual = field.sizeHint().height();
        field.setPlaceholder(QString("A long hint. ").repeated(7));
        QCOMPARE_GT(field.sizeHint().height(), usual);
        field.setText("Short");
        QCOMPARE(field.sizeHint().height(), usual);
    }

    void aLineNeverStartsWithTheNumberThatEndsAClause()
    {
        QCOMPARE(withNoBreakSpaces("You predicted 1; the result is 2."), "You predicted\u00a01; the result is\u00a02.");
        QCOMPARE(withNoBreakSpaces("It leaves 2 jobs in 1.5 s, ×2 duplicate"), "It leaves 2 jobs in 1.5 s, ×2\u00a0duplicate");
    }

    void everyEditCanBeUndoneAndRedone()
    {
        edit({slide(u"effect-first", "a"), slide(u"one-commit", "b"), {.recording = {}, .name = "c"}});
        QList<QByteArray> states{writeRuns(lecture().slides())};
        const QList<std::function<void()>> edits{[this] { type("slideName", " typed"); },
                                                 [this] { type("conclusion", "Two jobs."); },
                                                 [this] { find<QCheckBox>("slideOptional")->click(); },
                                                 [this] {
                                                     clickSlide(0);
                                                     keyInWindow(Qt::Key_Down, Qt::AltModifier);
                                                 },
                                                 [this] { QVERIFY(list().model()->moveRow({}, 2, {}, 0)); },
                                                 [this] { find<QAction>("addTextSlide")->trigger(); },
                                                 [this] {
                                                     clickSlide(0);
                                                     clickSlide(3, Qt::ControlModifier);
                                                     keyInWindow(Qt::Key_Delete);
                                                 }};
        for (const auto &change : edits) {
            change();
            QTRY_VERIFY(writeRuns(lecture().slides()) != states.constLast());
            states << writeRuns(lecture().slides());
        }
        QCOMPARE(titles(), (QStringList{"b", "a typed (optional)"}));
        find<QPlainTextEdit>("slideName")->setFocus(); // The keys also work in a text field.
        for (qsizetype state = states.size() - 2; state >= 0; --state) {
            keyInWindow(Qt::Key_Z, Qt::ControlModifier);
            QCOMPARE(writeRuns(lecture().slides()), states[state]);
        }
        QCOMPARE(titles(), (QStringList{"a", "b", "c"}));
        QVERIFY(!lecture().isChanged() && find<QPlainTextEdit>("slideName")->toPlainText() == "a");
        for (const QByteArray &state : states.mid(1)) {
            find<QAction>("redoSlides")->trigger();
            QCOMPARE(writeRuns(lecture().slides()), state);
        }
    }

    void aSlidesRunIsChangedInTheLab()
    {
        const Experiment own = m_window->view().experiment();
        const Scenario &example = *findScenario(u"after-commit");
        edit({{.recording = {example.experiment(), {}, LabTest().run(example.experiment()).events()},
               .scenario = example.id(),
               .name = "Mine"}});
        QCOMPARE(find<QPlainTextEdit>("conclusion")->toPlainText(), example.conclusion());
        click<QToolButton>("changeSlideRun");
        QVERIFY(m_window->view().isVisible() && example.isSetUpIn(m_window->view().experiment()));
        pickDesign("effect-only");
        QVERIFY(!find<QPushButton>("replaceSlideRun")->isEnabled()); // The new settings have no run yet.
        press("run");
        QTRY_COMPARE(now().experiment().design.id, "effect-only");
        settle();
        click<QPushButton>("replaceSlideRun");
        QVERIFY(list().isVisible() && m_window->view().experiment() == own);
        QCOMPARE(lecture().current()->recording.experiment.design.id, "effect-only");
        QCOMPARE(titles(), QStringList{"Mine"});
        QCOMPARE(slideOf(*lecture().current()).conclusion, ""); // The example's was about the other run.
        find<QAction>("undoSlides")->trigger();
        QCOMPARE(slideOf(*lecture().current()).conclusion, example.conclusion());

        click<QToolButton>("changeSlideRun");
        lecture().remove({0});
        QVERIFY(!find<QPushButton>("replaceSlideRun")->isVisible());
    }

    void leavingATextSlideRestoresTheSettingsOfTheLabsRun()
    {
        press("run");
        settle();
        const Experiment own = m_window->view().settings().current();
        edit({slide(u"one-commit", "a"), {.recording = {}, .name = "b"}});
        clickSlide(0);
        click<QToolButton>("presentButton");
        QVERIFY(m_window->view().settings().current() != own);
        while (textSlide() != "b")
            key(Qt::Key_PageDown);
        key(Qt::Key_Escape);
        QVERIFY(m_window->view().settings().current() == own && !m_window->view().settings().isBorrowed());
    }

    void aPresentationReturnsToItsSlide()
    {
        edit({slide(u"effect-first", "a"), {.recording = {}, .name = "b"}, slide(u"one-commit", "c")});
        clickSlide(1);
        click<QToolButton>("presentButton");
        QCOMPARE(textSlide(), "b");
        for (int presses = 0; presses < 2; ++presses)
            key(Qt::Key_PageDown);
        const qsizetype position = m_window->view().playback().position();
        QVERIFY(position > 1);
        key(Qt::Key_6, Qt::ControlModifier); // An audience never gets the editor.
        QTRY_VERIFY(m_window->view().isVisible());
        key(Qt::Key_Escape);
        QVERIFY(list().isVisible() && list().currentRow() == 2);
        key(Qt::Key_F5);
        QCOMPARE(m_window->view().playback().position(), position);
        key(Qt::Key_Escape);
        click<QToolButton>("presentButton");
        QCOMPARE(m_window->view().playback().position(), 1);
        lecture().close();
        QVERIFY(!m_window->isFullScreen() && !m_window->view().settings().isBorrowed());
    }
};

RETRYLAB_TEST(TestLecturePage)
#include "tst_lecturepage.moc"

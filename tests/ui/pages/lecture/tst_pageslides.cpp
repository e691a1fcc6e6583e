#include "export/lecture/slide.h"
#include "pages/durability/durabilityview.h"
#include "pages/lecture/presenting/presentation.h"
#include "pages/retention/retentionview.h"
#include "ui/window/legibility.h"
#include "ui/window/presentingtest.h"

#include <QLineEdit>

using namespace retrylab;

/// What Present shows on each page, and what it leaves alone.
class TestPageSlides : public QObject, private PresentingTest
{
    Q_OBJECT
    using Page = MainWindow::Page;

    PageView *page() const { return find<Pages>()->current(); }
    template<typename T>
    T *onSlide(const char *name = nullptr) const
    {
        return m_window->view().findChild<T *>(QString::fromUtf8(name));
    }
    const ShownCommit &commit() const { return onSlide<PageTilesView>()->shown(); }
    void present(Page shown)
    {
        m_window->showPage(shown);
        key(Qt::Key_F11);
        m_window->showNormal(); // The offscreen screen is smaller than any projector.
        m_window->resize(1280, 720);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void waitForCommit(const FileSettings &settings) const
    {
        QTRY_VERIFY(onSlide<PageTilesView>() && onSlide<PageTilesView>()->isVisible() && commit().analysis &&
                    commit().analysis->settings == settings);
    }
    void pickOnSlide(const char *name, int segment) const
    {
        QAbstractButton *button = find<QWidget>("pageSlideSettings")->findChild<SegmentedControl *>(name)->segment(segment);
        finishLayout();
        QVERIFY(button->isVisible());
        QTest::mouseClick(button, Qt::LeftButton);
    }
    QStringList problemsOfSlide(const QString &name) const
    {
        constexpr int leastPixels = 20;
        savePicture(QString("page-%1-%2").arg(name, Language::current()));
        QStringList problems = LegibilityCheck::problemsIn(*m_window, false);
        const auto probe = TextProbe::of(m_window->size(), [this](QPainter &painter) { m_window->render(&painter); });
        for (const TextProbe::Word &word : probe->words()) {
            if (const int pixels = QFontInfo(word.font).pixelSize(); pixels < leastPixels)
                problems << QString("%1 px: %2").arg(pixels).arg(word.text);
        }
        return problems;
    }
    static SavedRun textSlideNamed(const QString &name) { return {.recording = {}, .name = name}; }
    static void addLanguages()
    {
        QTest::addColumn<QString>("language");
        Sample sample = Sample::of({"en"});
        for (const char *language : {"en", "ko"})
            sample.newRow(language) << language;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        QSettings().setValue("presentationTextSize", 151); // Not the default, which is larger on this screen.
    }
    void cleanup()
    {
        if (m_window)
            m_window->appearance().setPresenting(false); // Its large font belongs to the application.
        tidyUp();
    }

    void aCommitPlaysBetweenOtherSlides()
    {
        openForClass();
        const CommitCut cut{Journal::Wal, Synchronous::Normal};
        const SavedRun slide{.recording = {}, .commitCut = cut};
        presentSlides({textSlideNamed("Before"), slide, slide, textSlideNamed("After")});
        key(Qt::Key_PageDown);
        waitForCommit(cut.settings());
        finishLayout();
        const QRect pages = onSlide<PageTilesView>()->geometry();
        for (const char *step : {"calls COMMIT", "Step 1: append", "Step 2: reply"}) { // NORMAL omits the fsync.
            QVERIFY2(label("commitStep").contains(step) && !onSlide<OutcomeCards>()->isVisible(), step);
            key(Qt::Key_PageDown);
            QCOMPARE(onSlide<PageTilesView>()->geometry(), pages);
        }
        QVERIFY(onSlide<OutcomeCards>()->isVisible() && onSlide<OutcomeCards>()->itemText(0).startsWith("lost"));
        key(Qt::Key_PageDown);
        QVERIFY(place() == "3 of 4" && commit().moment == 0);
        key(Qt::Key_PageUp);
        QVERIFY(place() == "2 of 4" && onSlide<OutcomeCards>()->isVisible());
        key(Qt::Key_PageUp);
        QVERIFY(label("commitStep").contains("Step 2: reply") && !onSlide<OutcomeCards>()->isVisible());
    }

    void durabilityBecomesASlide_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<FileSettings>("settings");
        Sample sample = Sample::of({"en WAL NORMAL"});
        for (const QString &language : QStringList{"en", "ko"}) {
            for (const Journal journal : {Journal::Delete, Journal::Wal}) {
                for (const Synchronous level : allSynchronous())
                    sample.newRow(language + ' ' + journalWord(journal) + ' ' + synchronousWord(level))
                        << language << FileSettings{journal, level};
            }
        }
    }
    EXHAUSTIVE void durabilityBecomesASlide()
    {
        QFETCH(const QString, language);
        QFETCH(const FileSettings, settings);
        Language::use(language);
        openForClass();
        present(Page::Durability);
        key(Qt::Key_W);
        pickOnSlide("commitJournal", settings.journal == Journal::Wal ? 1 : 0);
        pickOnSlide("commitLevel", int(settings.synchronous));
        key(Qt::Key_W);
        waitForCommit(settings);
        const QString name = journalWord(settings.journal) + synchronousWord(settings.synchronous);
        for (; commit().moment; key(Qt::Key_PageDown))
            QCOMPARE(problemsOfSlide(name + "-healthy").join('\n'), "");
        QCOMPARE(problemsOfSlide(name).join('\n'), "");
        const int cut = commit().cut;
        key(Qt::Key_Escape);
        QVERIFY(page() == find<DurabilityView>() && find<DurabilityView>()->shown().cut == cut);
    }

    void designsBecomesTheTableOfGuarantees_data() { addLanguages(); }
    SAMPLED void designsBecomesTheTableOfGuarantees()
    {
        QFETCH(const QString, language);
        Language::use(language);
        openForClass();
        present(Page::Designs);
        const auto *view = onSlide<GuaranteeView>();
        QCOMPARE(textSlide(), findScenario(u"guarantees")->title());
        QVERIFY(view->table().rows.size() == chapterTable().rows.size() && view->table().settings == chapterTable().settings);
        QTRY_VERIFY(view->table().rows[0].under(FaultClass::Kill).failure);
        QCOMPARE(problemsOfSlide("designs").join('\n'), "");
        QCOMPARE_GE(view->fontInfo().pixelSize(), 20);
        key(Qt::Key_W);
        pickOnSlide("commitLevel", int(Synchronous::Off));
        QCOMPARE(view->table().settings.synchronous, Synchronous::Off);
        key(Qt::Key_Escape);
        QVERIFY(page() == find<DesignsView>() && !find<QWidget>("pageSlideSettings"));
    }

    void retentionBecomesASlide_data() { addLanguages(); }
    SAMPLED void retentionBecomesASlide()
    {
        QFETCH(const QString, language);
        Language::use(language);
        openForClass();
        present(Page::Retention);
        QTRY_VERIFY(isAsking());
        const PlaybackModel &playback = m_window->view().playback();
        for (int stop = 0; stop < 20 && playback.hasUnrevealed(); ++stop) { // TestProjector has the font sizes of a run.
            finishLayout();
            QCOMPARE(LegibilityCheck::problemsIn(*m_window, false).join('\n'), "");
            key(Qt::Key_PageDown);
        }
        savePicture("page-retention-" + language);
        QCOMPARE(LegibilityCheck::problemsIn(*m_window, false).join('\n'), "");
        QCOMPARE(playback.moment().verdict(), Verdict::Duplicate);
    }

    void aPageSlideLeavesTheLabAndTheLectureAlone_data()
    {
        QTest::addColumn<bool>("showsExample");
        QTest::newRow("own settings") << false;
        QTest::newRow("an example") << true;
    }
    void aPageSlideLeavesTheLabAndTheLectureAlone()
    {
        QFETCH(const bool, showsExample);
        openForClass();
        showsExample ? runScenario("retry") : runInLab(LabTest::experiment(u"record-first"));
        click<QToolButton>("addRun");
        const ExperimentModel &settings = m_window->view().settings();
        const auto state = [&] {
            return std::tuple(settings.current(), settings.own(), lecture().revision(), now().fold(), now().eventCount());
        };
        const auto before = state();
        present(Page::Retention);
        QTRY_VERIFY(isAsking());
        key(Qt::Key_W);
        QVERIFY(!killPoints().isVisible());
        auto *keep = find<QWidget>("pageSlideSettings")->findChild<QLineEdit *>("keepPeriod");
        keep->setFocus();
        keep->selectAll();
        QTest::keyClicks(keep, "2d");
        const PlaybackModel &playback = m_window->view().playback();
        QTRY_VERIFY(playback.timeline().experiment().keepSeconds == 2 * 86'400 && isAsking());
        QVERIFY(keep->hasFocus());
        for (int press = 0; press < 20; ++press)
            key(press == 0 ? Qt::Key_PageDown : Qt::Key_Space);
        QVERIFY(playback.showsEnd() && playback.moment().verdict() == Verdict::Once);
        key(Qt::Key_Escape);
        QVERIFY(page() == find<RetentionView>() && state() == before && playback.isLive());
        QCOMPARE(m_window->session().pendingStarts(), 0);
        key(Qt::Key_2, Qt::ControlModifier);
        key(Qt::Key_F11);
        key(Qt::Key_W);
        QVERIFY(killPoints().isVisible());
    }

    void aLectureGoesOnAfterAPageSlide()
    {
        openForClass();
        presentSlides({textSlideNamed("First"), textSlideNamed("Second")});
        key(Qt::Key_PageDown);
        for (const Qt::Key back : {Qt::Key_2, Qt::Key_6}) {
            key(Qt::Key_5, Qt::ControlModifier);
            QTRY_VERIFY(m_window->view().isVisible() && isAsking());
            key(back, Qt::ControlModifier);
            QTRY_VERIFY(textSlide() == "Second" && !find<QWidget>("pageSlideSettings"));
        }
    }

    void thePresentedLabOffersItsExamples()
    {
        openForClass();
        present(Page::Lab);
        QVERIFY(!find<QToolButton>("addRun")->isVisible());
        pickScenario("scenario-power-cut");
        QTRY_VERIFY(findScenario(u"power-cut")->isSetUpIn(now().experiment()) && isAsking());
    }

    void anAddedExampleIsNotOptional()
    {
        openForClass();
        const auto example = std::ranges::find_if(scenarios(), [](const Scenario &one) {
            return one.options().isOptional && one.coursePart() > 0 && !one.experiment().isTraffic();
        });
        runScenario(example->id());
        click<QToolButton>("addRun");
        const Slide added = slideOf(*lecture().current());
        QCOMPARE(markedTitle(added.title, added.options), example->title());
    }

    void aSavedLectureIsListedAfterARestart()
    {
        const QString path = m_folder->filePath("R&D <b>.retrylab");
        QVERIFY(saveRuns({textSlideNamed("Mine")}, path));
        openForClass();
        m_window->openGiven(path);
        QTRY_VERIFY(lecture().isOpen());
        QVERIFY(m_window->close());
        openForClass();
        showLecturePage();
        QVERIFY(find<QToolButton>("recentLecture")->text().endsWith("R&D <b>.retrylab"));
        click<QToolButton>("recentLecture");
        QTRY_COMPARE(lecture().count(), 1);
    }

    void theShortFormSkipsSlidesAndKeepsTheOpenLecture()
    {
        openForClass();
        lecture().insert(0, {textSlideNamed("Unsaved")});
        trigger("presentShortChapter");
        QTRY_VERIFY(m_window->isFullScreen());
        const QList<Scenario> all = chapterScenarios();
        const auto isShown = [](const Scenario &one) { return !one.options().isOptional; };
        const auto shown = std::ranges::count_if(all, isShown);
        QCOMPARE(place(), QString("1 of %1").arg(shown));

        Presentation &presentation = m_window->presentation();
        const auto skipped = std::ranges::find_if_not(all, isShown), next = std::find_if(skipped, all.end(), isShown);
        presentation.jumpTo(int(next - all.begin()));
        QTRY_COMPARE(m_window->session().pendingStarts(), 0);
        QCOMPARE(place(), QString("%1 of %2").arg(skipped - all.begin() + 1).arg(shown));
        key(Qt::Key_PageUp);
        const int row = int(skipped - all.begin()) - 1;
        QCOMPARE(presentation.row(), row);

        key(Qt::Key_Escape);
        QVERIFY(lecture().count() == 1 && lecture().current()->name == "Unsaved");
        click<QToolButton>("resumeSuppliedLecture");
        QCOMPARE(place(), QString("%1 of %2").arg(row + 1).arg(shown));
        find<QAction>("skipOptional")->trigger();
        QCOMPARE(place(), placeOf(all[row].id()));
    }
};

RETRYLAB_TEST(TestPageSlides)
#include "tst_pageslides.moc"

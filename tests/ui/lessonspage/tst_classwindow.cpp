#include "lessons/lessonreader.h"
#include "lessonspage/classwindow.h"
#include "lessonspage/lessonreport.h"
#include "ui/window/windowtest.h"

#include <QCheckBox>
#include <QDropEvent>
#include <QListWidget>
#include <QMimeData>
#include <QTabWidget>
#include <QTreeWidget>

using namespace retrylab;

/// A teacher drops the folder of what a class has handed in onto the window.
class TestClassWindow : public QObject, WindowTest
{
    Q_OBJECT

    void handIn(const QString &name, const QString &killed, int second)
    {
        static const QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
        const QDateTime at = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate).addSecs(second);
        Progress progress;
        progress.note("05-killed-before-commit", "killed", {killed, "0,0", killed == u"0,0", 0, at});
        QFile file(m_folder->filePath("class/" + name + ".pdf"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(reportFile(lessons, handInOf(lessons, progress, name, at), ReportFormat::Pdf));
    }
    ClassWindow *dropped()
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(m_folder->filePath("class"))});
        QDragEnterEvent enter({50, 50}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(m_window.get(), &enter);
        QDropEvent drop({50, 50}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(m_window.get(), &drop);
        [&] { QTRY_VERIFY(m_window->findChild<ClassWindow *>()); }();
        return m_window->findChild<ClassWindow *>();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        QDir().mkpath(m_folder->filePath("class"));
    }
    void cleanup() { tidyUp(); }

    void questionsAndLearners()
    {
        handIn("Ada", "1,1", 1);
        handIn("Ben", "1,1", 2);
        handIn("Cho", "0,0", 3);
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        auto *questions = window->findChild<QListWidget *>("classQuestions"),
             *answers = window->findChild<QListWidget *>("classAnswers");
        QTRY_COMPARE(questions->count(), 1);
        const auto said = [](const QListWidget *list, int row) {
            return list->item(row)->data(Qt::AccessibleTextRole).toString();
        };
        QVERIFY2(said(questions, 0).contains("1 of 3 right") && said(questions, 0).contains("(1, 1), made by 2"),
                 qPrintable(said(questions, 0)));
        QCOMPARE(answers->count(), 2);
        QVERIFY2(said(answers, 0).contains("(1, 1): 2") && said(answers, 0).contains("COMMIT"), qPrintable(said(answers, 0)));

        auto *learners = window->findChild<QTreeWidget *>("classLearners");
        QCOMPARE(learners->topLevelItem(0)->text(0), "Ada");
        window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window));
        QTest::keyClick(window, Qt::Key_F2);
        QTRY_COMPARE(learners->topLevelItem(0)->text(0), "learner 1"); // The button is seen to go down.
        QCOMPARE(questions->count(), 1);
        m_window->findChild<QAction *>("switchLanguage")->trigger();
        QTRY_COMPARE(learners->topLevelItem(0)->text(0), QString::fromUtf8("학습자 1"));
    }

    void nobodyWasRight()
    {
        handIn("Ada", "1,1", 1);
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        const auto *questions = window->findChild<QListWidget *>("classQuestions");
        QTRY_COMPARE(questions->count(), 1);
        QVERIFY(questions->item(0)->data(Qt::AccessibleTextRole).toString().startsWith("Killed before COMMIT: "));
        const auto labels = window->findChildren<QLabel *>();
        QVERIFY(std::any_of(labels.begin(), labels.end(), [](const QLabel *one) { return one->text().endsWith("(0, 0)"); }));
    }

    void nothingToRead()
    {
        open();
        ClassWindow *window = dropped();
        QVERIFY(window);
        const auto texts = [window] {
            QString all;
            for (const QLabel *label : window->findChildren<QLabel *>())
                all += label->text();
            return all;
        };
        QTRY_VERIFY2(texts().contains("No answers are in this folder."), qPrintable(texts()));
    }
};

RETRYLAB_TEST(TestClassWindow)
#include "tst_classwindow.moc"

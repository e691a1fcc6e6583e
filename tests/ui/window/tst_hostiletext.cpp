#include "pages/lab/labview.h"
#include "ui/window/windowtest.h"
#include "views/timeline/timelineview.h"

#include <QApplication>
#include <QLineEdit>
#include <QTextDocument>
#include <QToolTip>

using namespace retrylab;

/// What users and others have written is shown as it is: no markup of theirs is followed, anywhere in the window.
class TestHostileText : public QObject, private WindowTest
{
    Q_OBJECT
    const QString m_hostile = "<img src=x><b>%1</b> &amp; \u202e עברית";

    /// Labels take text for markup if it looks like it, unless they are told otherwise.
    void checkLabels() const
    {
        for (const QLabel *label : m_window->findChildren<QLabel *>()) {
            const bool isMarkup = label->textFormat() == Qt::RichText || (label->textFormat() == Qt::AutoText && Qt::mightBeRichText(label->text()));
            QVERIFY2(!isMarkup || !label->text().contains("<img"), qPrintable(label->objectName() + ": " + label->text()));
        }
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void everywhere()
    {
        open();
        openPanel("showGuarantees");
        fullSpeed();
        for (const char *field : {"scope", "rid", "payload"})
            find<QLineEdit>(field)->setText(m_hostile);
        const QString file = m_folder->filePath("<img src=x> & [*].sqlite");
        m_window->openFile(file);
        QTRY_COMPARE(m_window->session().file(), file);
        for (const char *design : {"effect-first", "payment-no-key"}) {
            chooseDesign(QString::fromLatin1(design));
            press("run");
            settle();
            QCOMPARE(now().records().constFirst().row.scope, m_hostile);
            auto *rewind = find<TimelineView>()->parentWidget()->findChild<QSlider *>();
            while (rewind->value() > 0) {
                checkLabels();
                QTest::keyClick(rewind, Qt::Key_Left);
            }
        }
        QToolTip::showText({}, m_hostile, m_window.get());
        int tips = 0;
        for (const QWidget *widget : QApplication::allWidgets()) {
            if (!widget->inherits("QTipLabel"))
                continue;
            ++tips;
            QCOMPARE(static_cast<const QLabel *>(widget)->textFormat(), Qt::PlainText);
        }
        QVERIFY(tips > 0);
    }

    /// A megabyte is typed by nobody, but pasted by anybody.
    SLOW void veryLongText()
    {
        open();
        openPanel("showGuarantees");
        fullSpeed();
        auto *payload = find<QLineEdit>("payload");
        const QString most = QString("한글 <b> ").repeated(Request::longestText).left(Request::longestText);
        payload->setText(most);
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        QVERIFY(now().jobs().constFirst().row.payload == most);
        payload->setText(most + "more");
        QVERIFY(m_window->view().problem().contains("too long"));
    }
};

RETRYLAB_TEST(TestHostileText)
#include "tst_hostiletext.moc"

#pragma once

#include "pages/durability/commitview.h"
#include "ui/window/windowtest.h"

#include <QListWidget>
#include <QPushButton>
#include <QTabBar>

namespace retrylab {

/// What a user does on the window's other pages.
class PagesTest : public WindowTest
{
protected:
    QTabBar *tabs() const { return find<QTabBar>("pages"); }
    CommitView *powerCut() const { return find<CommitView>(); }
    void turnTo(MainWindow::Page page)
    {
        QTest::mouseClick(tabs(), Qt::LeftButton, {}, tabs()->tabRect(int(page)).center());
        QCOMPARE(tabs()->currentIndex(), int(page));
    }
    /// Waits until the close-up of the commit lists the outcomes of its cut.
    void waitForCut() const { QTRY_VERIFY(powerCut()->findChild<QListWidget *>("cutOutcomes")->isVisible()); }
};

} // namespace retrylab

#pragma once

#include "pages/durability/durabilityview.h"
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
    DurabilityView *powerCut() const { return find<DurabilityView>(); }
    void turnTo(MainWindow::Page page)
    {
        QTest::mouseClick(tabs(), Qt::LeftButton, {}, tabs()->tabRect(int(page)).center());
        QCOMPARE(tabs()->currentIndex(), int(page));
    }
    /// Waits until the Durability page shows its commit.
    void waitForCut() const { QTRY_VERIFY(powerCut()->shown().analysis); }
};

} // namespace retrylab

#pragma once

#include "pages/designs/coveragelist.h"
#include "pages/designs/searchoutcomelist.h"
#include "pages/lab/labview.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/search/searchsession.h"

#include <QPushButton>
#include <QRadioButton>
#include <QTabBar>

#include <algorithm>

namespace retrylab {

/// What a user does in the editor and the deeper searches of the page "Designs".
class BreakPageTest : public WindowTest
{
protected:
    SearchOutcomeList *endings() const { return find<SearchOutcomeList>("endings"); }
    TimelineView *story() const { return find<TimelineView>("story"); }
    QStringList storyRows() const { return TraceReader(story()).texts(); }
    QString tried() const { return label("tried"); }
    QStringList checklist() const
    {
        QStringList texts;
        for (const QLabel *line : find<CoverageList>()->findChildren<QLabel *>())
            texts << line->text();
        return texts;
    }
    bool isTrying() const { return find<Pages>()->current()->startAction() == PageView::StartAction::Stop; }
    void chooseWay(Way way) { chooseIn("searchMode", find<QComboBox>("searchMode")->itemText(int(way))); }

    void turnTo(MainWindow::Page page)
    {
        auto *tabs = find<QTabBar>("pages");
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(int(page)).center());
        QCOMPARE(tabs->currentIndex(), int(page));
    }
    void turnToSearch()
    {
        turnTo(MainWindow::Page::Designs);
        clickTab("designTabs", DesignsView::Search);
    }
    /// With the speed at single steps, the Lab waits at the start of the counterexample.
    void replayPaused()
    {
        stepByStep();
        click<QPushButton>("replay");
        QCoreApplication::sendPostedEvents(); // The run controls move into the Lab.
    }
    void tick(const char *name)
    {
        auto *button = find<QAbstractButton>(name);
        if (button->isHidden())
            click<QToolButton>("moreSearchSettings");
        QCoreApplication::sendPostedEvents();
        QVERIFY(button->isVisible());
        QTest::mouseClick(button, Qt::LeftButton, {}, QPoint(8, button->height() / 2));
        QVERIFY(button->isChecked());
    }
    void start(QStringView design) { chooseIn("builtDesign", findDesign(design)->title()); }
};

} // namespace retrylab

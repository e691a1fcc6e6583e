#pragma once

#include "session/pageview.h"
#include "views/search/searchsession.h"

#include <QElapsedTimer>

class QLabel;
class QSplitter;

namespace retrylab {

class BreakForm;
class ChaosPlot;
class CodePanel;
class CoveragePanel;
class DesignBench;
class HeadlineBar;
class DesignShelf;
class SearchOutcomeList;
class StoryPanel;
class WhyPanel;

/// The editor and the deeper searches of the page "Designs". It tests a built-in or custom design with real processes, in one of
/// three search modes. Each mode keeps its result until its parameters change. Cheap to create, because workers start only with a
/// search.
class BreakView : public PageView
{
    Q_OBJECT
public:
    /// The shelf must outlive the page.
    BreakView(DesignShelf &shelf, const QString &workerProgram, QWidget *parent = nullptr);
    /// Stops every search and waits for its workers to exit.
    ~BreakView() override;

    void setEditing(bool editing);
    /// Only a change of the user's own settings can discard a search that the user started.
    void follow(const Experiment &shown, const Experiment &own) override;
    void start() override;
    StartAction startAction() const override;
    QWidget *choices() const override;
    void step(int by) override;
    /// Scans the kill points, which takes about a second.
    void showExample() override;

    /// For the selected search mode.
    FigureContent figureContent() const override;
    /// One for each search mode that has a result, starting with the selected mode.
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void ownProgramRequested();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeFindings();
    SearchSession &search() const;
    void dropStaleResults();
    void refresh();
    void count();
    void showChosen();
    void updatePanels();
    void showCode(bool wanted);
    void arrange();
    void writeCode();
    void retranslate();

    HeadlineBar *m_headline = nullptr;
    BreakForm *m_form;
    DesignBench *m_bench;
    QList<SearchSession *> m_searches; ///< Indexed by search mode.
    QLabel *m_counters, *m_listTitle, *m_listColumns;
    SearchOutcomeList *m_list;
    ChaosPlot *m_plot;
    WhyPanel *m_why;
    CoveragePanel *m_coverage;
    StoryPanel *m_story;
    QSplitter *m_answer, *m_beside; ///< The findings, their trace and its explanation; those and the code.
    CodePanel *m_code = nullptr;    ///< Created on first use.
    bool m_arranged = false;        ///< Whether the splitters were last sized with the code visible.
    bool m_isEditing = false;
    bool m_hasUserSearched = false;
    Experiment m_followedOwn;   ///< The user's own lab settings when the form last followed the lab.
    QElapsedTimer m_sinceStart; ///< Times the random search.
};

} // namespace retrylab

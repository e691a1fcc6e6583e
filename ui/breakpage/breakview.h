#pragma once

#include "run/pageview.h"
#include "search/searchsession.h"

#include <QElapsedTimer>

class QLabel;
class QSplitter;

namespace retrylab {

class BreakForm;
class ChaosPlot;
class CodePanel;
class DesignShelf;
class SearchOutcomeList;
class StoryPanel;

/// The page "Break a design": a design, built from steps if one likes, is attacked with real processes in one of three ways.
/// Each way keeps its answer while its question stays the same. Cheap to make: the workers start with a search.
class BreakView : public PageView
{
    Q_OBJECT
public:
    /// The shelf must outlive the page.
    BreakView(DesignShelf &shelf, const QString &workerProgram, QWidget *parent = nullptr);
    /// Ends every search and waits until its workers are gone.
    ~BreakView() override;

    void follow(const Experiment &lab) override;
    QAbstractButton *startButton() const override;
    QWidget *choices() const override;
    void step(int by) override;
    /// The first look at a design costs a second, and is for free.
    void showExample() override;

    /// Of the way that is chosen.
    FigureContent figureContent() const override;
    /// One for each way that has an answer, first that of the chosen one.
    QList<std::pair<QString, Sheet>> sheets() const override;

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeFindings();
    SearchSession &search() const;
    void start();
    void dropOldAnswers();
    void refresh();
    void count();
    void showChosen();
    void showCode(bool wanted);
    void arrange();
    void writeCode();
    void retranslate();

    BreakForm *m_form;
    QList<SearchSession *> m_searches; ///< By Way.
    QLabel *m_counters, *m_listTitle, *m_listColumns;
    SearchOutcomeList *m_list;
    ChaosPlot *m_plot;
    StoryPanel *m_story;
    QSplitter *m_answer, *m_beside; ///< What was found, with its story; and the code beside both.
    CodePanel *m_code = nullptr;    ///< Made when it is wanted first.
    bool m_arranged = false;        ///< For the code.
    QElapsedTimer m_sinceStart;     ///< Of the kills by chance.
};

} // namespace retrylab

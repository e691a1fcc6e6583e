#pragma once

#include <QList>
#include <QObject>

class QHBoxLayout;
class QSplitter;
class QToolButton;
class QVBoxLayout;

namespace retrylab {

class ChoiceBar;
class CodePanel;
class FileOpStrip;
class HeadlineBar;
class MatrixPanel;
class RailDeck;
class SettingsDrawer;
class StoragePanel;
class TimelinePanel;
class WhyPanel;

/// The permanent panels of the lab page.
struct LabPanels
{
    HeadlineBar *headline;
    ChoiceBar *choices;
    SettingsDrawer *drawer;
    RailDeck *rails;
    FileOpStrip *fileOps;
    TimelinePanel *timeline;
    StoragePanel *storage;
    MatrixPanel *matrix;
    CodePanel *code;
    WhyPanel *why;
};

/// Arranges the panels of the lab page, decides which are visible, and saves that between sessions. It knows nothing about runs.
class LabLayout : public QObject
{
    Q_OBJECT
public:
    /// How much of the page the tour has introduced. Each level includes the ones before it.
    enum class Parts { Timeline, Rail, Choices, All };

    /// Makes the panels children of `page`.
    LabLayout(QWidget &page, const LabPanels &panels);

    void setParts(Parts parts);
    void setPresenting(bool presenting);
    void showOutcomeTable();
    /// Places the list of saved runs at the left, and their caption below the headline.
    void addRunList(QWidget *list, QWidget *caption);
    void setRunListOpen(bool open);
    /// Places a widget that replaces all the other panels for as long as it is not hidden.
    void addFullPageView(QWidget *view);
    /// Call after showing or hiding the full-page view or the second rail.
    void updateVisibility();

    QByteArray save() const;
    void restore(const QByteArray &state);
    void retranslate();

private:
    QWidget *makeCentre();
    QWidget *makeRight();

    QWidget &m_page;
    LabPanels m_panels;
    QVBoxLayout *m_outer;
    QHBoxLayout *m_body; ///< Everything below the choice bar.
    QSplitter *m_columns, *m_rows;
    QToolButton *m_tableButton, *m_codeButton, *m_detailsButton;
    QWidget *m_runList = nullptr, *m_fullPageView = nullptr;
    QList<int> m_widthsWithoutCode; ///< Restored when the code panel closes, because opening it widens its column.
    Parts m_parts = Parts::All;
    bool m_isPresenting = false;
    bool m_isRunListOpen = false;
};

} // namespace retrylab

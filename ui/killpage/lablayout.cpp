#include "killpage/lablayout.h"

#include "designcode/codepanel.h"
#include "durability/cutoutcomelist.h"
#include "durability/layersview.h"
#include "durability/levelgridview.h"
#include "explanation/headlinebar.h"
#include "explanation/whypanel.h"
#include "presentation/captionbar.h"
#include "killpage/choicebar.h"
#include "killpage/raildeck.h"
#include "killpage/settingsdrawer.h"
#include "killpage/storagepanel.h"
#include "killpage/timelinepanel.h"
#include "rail/fileopstrip.h"
#include "tables/matrixpanel.h"
#include "widgets/card.h"
#include "widgets/pagesplitter.h"

#include <QBoxLayout>
#include <QApplication>
#include <QDataStream>
#include <QIODevice>
#include <QScrollArea>
#include <QSplitter>
#include <QToolButton>

#include <utility>

namespace retrylab {

LabLayout::LabLayout(QWidget &page, const LabPanels &panels)
    : m_page(page), m_panels(panels), m_outer(makePageLayout(page)), m_body(new QHBoxLayout),
      m_columns(new PageSplitter(Qt::Horizontal)), m_rows(new PageSplitter(Qt::Vertical)), m_tableSizer(*m_rows, *panels.storage),
      m_tableButton(new QToolButton), m_codeButton(new QToolButton), m_detailsButton(new QToolButton)
{
    m_columns->addWidget(panels.drawer);
    m_columns->addWidget(makeCentre());
    m_columns->addWidget(makeRight());
    m_columns->setChildrenCollapsible(false);
    m_columns->setMainPanel(1);
    m_columns->setSizes({240, 1010, 340});

    m_outer->addWidget(panels.headline);
    m_outer->addWidget(panels.choices);
    m_body->addWidget(m_columns, 1);
    m_outer->addLayout(m_body, 1);

    connect(panels.choices, &ChoiceBar::moreToggled, this, [this](bool shown) {
        m_panels.choices->setMoreShown(shown);
        updateVisibility();
    });
    connect(m_codeButton, &QToolButton::toggled, this, [this](bool shown) {
        if (shown)
            m_widthsWithoutCode = m_columns->sizes();
        else if (!m_widthsWithoutCode.isEmpty())
            m_columns->setSizes(std::exchange(m_widthsWithoutCode, {}));
    });
    updateVisibility();
}

QWidget *LabLayout::makeCentre()
{
    auto *upper = new QWidget;
    auto *layout = new QVBoxLayout(upper);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(kPageSpacing);
    m_railCard = new Card({m_panels.rails, m_panels.fileOps});
    auto *grid = new QScrollArea;
    grid->setWidget(m_panels.grid);
    grid->setWidgetResizable(true);
    grid->setFrameShape(QFrame::NoFrame);
    grid->setFocusPolicy(Qt::NoFocus);
    m_gridArea = grid;
    layout->addWidget(m_railCard);
    layout->addWidget(m_panels.timeline, 1);
    layout->addWidget(grid, 1);

    m_rows->addWidget(upper);
    m_rows->addWidget(m_panels.storage);
    m_rows->setChildrenCollapsible(false);
    m_rows->setMainPanel(0);
    m_rows->setSizes({440, 170});
    return m_rows;
}

QWidget *LabLayout::makeRight()
{
    auto *panels = new QSplitter(Qt::Vertical);
    m_panels.code->hide(); // Before the columns are sized, or it would take some of their width.
    m_durability = new Card({m_panels.layers, m_panels.outcomes});
    panels->addWidget(m_durability);
    panels->addWidget(m_panels.matrix);
    panels->addWidget(m_panels.code);
    panels->addWidget(m_panels.why);
    panels->setChildrenCollapsible(false);
    panels->setSizes({420, 385, 385, 220});
    m_tableButton->setObjectName(QStringLiteral("outcomeTable"));
    m_codeButton->setObjectName(QStringLiteral("showCode"));
    m_detailsButton->setObjectName(QStringLiteral("details"));
    auto *buttons = new QHBoxLayout;
    for (QToolButton *button : {m_tableButton, m_codeButton, m_detailsButton}) {
        button->setCheckable(true);
        button->setFocusPolicy(Qt::StrongFocus);
        buttons->addWidget(button);
        connect(button, &QToolButton::toggled, this, &LabLayout::updateVisibility);
    }
    buttons->addStretch();
    auto *right = new QWidget;
    auto *layout = new QVBoxLayout(right);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(panels, 1);
    layout->addLayout(buttons);
    return right;
}

void LabLayout::setParts(Parts parts)
{
    m_parts = parts;
    updateVisibility();
}

void LabLayout::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    updateVisibility();
    updateTableSize();
}

void LabLayout::setLectureView(LectureView view)
{
    const LectureView before = std::exchange(m_lectureView, view);
    if (view == before)
        return;
    const bool isLecture = view != LectureView::None;
    if (before == LectureView::None) {
        m_tableSizer.setEnlarged(false);
        m_sizesWithoutLecture = {m_columns->sizes(), m_rows->sizes()};
    }
    m_panels.rails->setButtonsShown(!isLecture);
    m_panels.timeline->setSliderShown(!isLecture);
    updateVisibility();
    const int width = m_columns->width(), height = m_rows->height();
    m_columns->setSizes(isLecture ? QList{0, width * 62 / 100, width * 38 / 100} : m_sizesWithoutLecture.first);
    m_rows->setSizes(isLecture ? QList{height * 58 / 100, height * 42 / 100} : m_sizesWithoutLecture.second);
    updateTableSize();
}

void LabLayout::setManyRequests(bool many)
{
    if (std::exchange(m_hasManyRequests, many) != many)
        updateTableSize();
}

void LabLayout::updateTableSize()
{
    const bool enlarges = m_hasManyRequests && !m_isPresenting && m_lectureView == LectureView::None;
    m_panels.headline->setCompact(enlarges);
    m_tableSizer.setEnlarged(enlarges);
}

void LabLayout::setGridShown(bool shown)
{
    if (std::exchange(m_showsGrid, shown) != shown)
        updateVisibility();
}

void LabLayout::showOutcomeTable()
{
    m_tableButton->setChecked(true);
}

void LabLayout::addRunList(QWidget *list)
{
    m_runList = list;
    list->setFixedWidth(m_page.fontMetrics().height() * 14);
    m_body->insertWidget(0, list);
}

void LabLayout::addCaption(CaptionBar *caption)
{
    m_caption = caption;
    connect(caption, &CaptionBar::gridToggled, this, &LabLayout::gridToggled);
    m_outer->insertWidget(m_outer->indexOf(m_panels.headline) + 1, caption);
    updateVisibility();
}

void LabLayout::setRunListOpen(bool open)
{
    m_isRunListOpen = open;
    updateVisibility();
}

void LabLayout::addFullPageView(QWidget *view)
{
    m_fullPageView = view;
    m_body->addWidget(view, 1);
}

void LabLayout::updateVisibility()
{
    const bool showsPanels = !m_fullPageView || m_fullPageView->isHidden();
    const bool showsExtras = !m_isPresenting;
    m_panels.drawer->setOpen(showsExtras && m_panels.choices->isMoreShown());
    m_panels.headline->setVisible(showsPanels);
    m_columns->setVisible(showsPanels);
    m_panels.choices->setVisible(showsPanels && m_parts >= Parts::Choices);
    if (m_runList)
        m_runList->setVisible(showsPanels && showsExtras && m_isRunListOpen);
    m_panels.matrix->setVisible(showsExtras && m_tableButton->isChecked());
    m_panels.code->setVisible(showsExtras && m_codeButton->isChecked());
    m_panels.fileOps->setVisible(showsExtras && !m_showsGrid && m_detailsButton->isChecked());
    m_panels.storage->setFilesVisible(showsExtras && m_detailsButton->isChecked());
    for (QToolButton *button : {m_tableButton, m_codeButton})
        button->setVisible(showsExtras);
    m_detailsButton->setVisible(showsExtras && (m_panels.choices->isMoreShown() || m_detailsButton->isChecked()));
    m_durability->setVisible(!showsExtras || !(m_tableButton->isChecked() || m_codeButton->isChecked()));
    m_panels.why->setVisible(showsExtras); // A presentation has room only for the picture.
    const bool isLecture = m_lectureView != LectureView::None, isQuestion = m_lectureView == LectureView::Question;
    m_railCard->setVisible(m_parts >= Parts::Rail && (!isLecture || isQuestion));
    m_gridArea->setVisible(m_showsGrid);
    m_panels.timeline->setVisible(!m_showsGrid && !isQuestion);
    const bool isPowerCut = m_lectureView == LectureView::Run && !m_panels.outcomes->isHidden();
    if (m_caption) // A lecture hides the buttons beside the step diagram.
        m_caption->setGridButton(isPowerCut || (isLecture && m_showsGrid), m_showsGrid);
    m_columns->widget(2)->setVisible(m_parts == Parts::All && (!isLecture || isPowerCut) && !m_showsGrid);
    // In a presentation, two rails and the timeline fill the screen. The timeline also shows the row counts.
    m_panels.storage->setVisible((showsExtras || !m_panels.rails->hasOther()) && !m_showsGrid);
}

QByteArray LabLayout::save() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << m_columns->saveState() << m_tableSizer.normalState() << m_panels.storage->saveState();
    out << m_panels.choices->isMoreShown() << m_tableButton->isChecked() << m_detailsButton->isChecked();
    out << QFontMetrics(QApplication::font()).height();
    out << m_codeButton->isChecked() << codeLanguageId(m_panels.code->language());
    return bytes;
}

/// Older versions saved fewer values, so add new ones at the end.
void LabLayout::restore(const QByteArray &state)
{
    QByteArray columns, rows, storage;
    QDataStream in(state);
    in >> columns >> rows >> storage;
    if (in.status() != QDataStream::Ok)
        return;
    bool more = false, table = false, details = false;
    in >> more >> table >> details;
    const bool hasToggles = in.status() == QDataStream::Ok;
    int textHeight = 0;
    in >> textHeight;
    // A large font distorts the column widths, so sizes saved with another font are ignored.
    if (in.status() != QDataStream::Ok || textHeight == QFontMetrics(QApplication::font()).height()) {
        m_columns->restoreState(columns);
        m_rows->restoreState(rows);
        m_panels.storage->restoreState(storage);
    }
    if (!hasToggles)
        return;
    m_panels.choices->setMoreShown(more);
    m_tableButton->setChecked(table);
    m_detailsButton->setChecked(details);
    bool code = false;
    QString language;
    in >> code >> language;
    m_panels.code->setLanguage(codeLanguageFromId(language).value_or(CodeLanguage::Python));
    m_codeButton->setChecked(code);
    updateVisibility();
}

void LabLayout::retranslate()
{
    m_tableButton->setText(tr("Table"));
    m_tableButton->setToolTip(tr("Show a table of outcomes for every kill point and for the three basic cases"));
    m_codeButton->setText(tr("Code"));
    m_codeButton->setToolTip(tr("Show the design as server code, marking the current line and where the server was killed"));
    m_detailsButton->setText(tr("Details"));
    m_detailsButton->setToolTip(tr("Show the files on disk and SQLite’s file operations within each step"));
}

} // namespace retrylab

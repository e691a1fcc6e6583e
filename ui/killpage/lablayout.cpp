#include "killpage/lablayout.h"

#include "designcode/codepanel.h"
#include "explanation/whypanel.h"
#include "killpage/choicebar.h"
#include "killpage/headlinebar.h"
#include "killpage/raildeck.h"
#include "killpage/settingsdrawer.h"
#include "killpage/storagepanel.h"
#include "killpage/timelinepanel.h"
#include "rail/fileopstrip.h"
#include "tables/matrixpanel.h"

#include <QBoxLayout>
#include <QDataStream>
#include <QIODevice>
#include <QSplitter>
#include <QToolButton>

#include <utility>

namespace retrylab {

LabLayout::LabLayout(QWidget &page, const LabPanels &panels)
    : m_page(page), m_panels(panels), m_outer(new QVBoxLayout(&page)), m_body(new QHBoxLayout),
      m_columns(new QSplitter(Qt::Horizontal)), m_rows(new QSplitter(Qt::Vertical)), m_tableButton(new QToolButton),
      m_codeButton(new QToolButton), m_detailsButton(new QToolButton)
{
    m_columns->addWidget(panels.drawer);
    m_columns->addWidget(makeCentre());
    m_columns->addWidget(makeRight());
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(1, 1);
    m_columns->setSizes({240, 850, 280});

    m_outer->setContentsMargins(6, 4, 6, 2);
    m_outer->setSpacing(4);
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
    layout->setSpacing(3);
    layout->addWidget(m_panels.rails);
    layout->addWidget(m_panels.fileOps);
    layout->addWidget(m_panels.timeline, 1);

    m_rows->addWidget(upper);
    m_rows->addWidget(m_panels.storage);
    m_rows->setChildrenCollapsible(false);
    m_rows->setStretchFactor(0, 1);
    m_rows->setSizes({470, 150});
    return m_rows;
}

QWidget *LabLayout::makeRight()
{
    auto *panels = new QSplitter(Qt::Vertical);
    m_panels.code->hide(); // Before the columns are sized, or it would take some of their width.
    panels->addWidget(m_panels.matrix);
    panels->addWidget(m_panels.code);
    panels->addWidget(m_panels.why);
    panels->setChildrenCollapsible(false);
    panels->setStretchFactor(2, 1);
    panels->setSizes({385, 385, 300});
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
}

void LabLayout::showOutcomeTable()
{
    m_tableButton->setChecked(true);
}

void LabLayout::addRunList(QWidget *list, QWidget *caption)
{
    m_runList = list;
    list->setFixedWidth(m_page.fontMetrics().height() * 14);
    m_body->insertWidget(0, list);
    m_outer->insertWidget(m_outer->indexOf(m_panels.headline) + 1, caption);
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
    m_panels.fileOps->setVisible(showsExtras && m_detailsButton->isChecked());
    m_panels.storage->setFilesVisible(showsExtras && m_detailsButton->isChecked());
    for (QToolButton *button : {m_tableButton, m_codeButton, m_detailsButton})
        button->setVisible(showsExtras);
    m_panels.rails->setVisible(m_parts >= Parts::Rail);
    m_columns->widget(2)->setVisible(m_parts == Parts::All);
    // In a presentation, two rails and the timeline fill the screen. The timeline also shows the row counts.
    m_panels.storage->setVisible(showsExtras || !m_panels.rails->hasOther());
}

QByteArray LabLayout::save() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << m_columns->saveState() << m_rows->saveState() << m_panels.storage->saveState();
    out << m_panels.choices->isMoreShown() << m_tableButton->isChecked() << m_detailsButton->isChecked();
    out << m_page.fontMetrics().height();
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
    if (in.status() != QDataStream::Ok || textHeight == m_page.fontMetrics().height()) {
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

#include "pages/lab/bars/savedrunbar.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QMenu>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace retrylab {

SavedRunBar::SavedRunBar() : m_list(new PlainCombo), m_compare(new QToolButton), m_edit(new QToolButton), m_close(new QToolButton)
{
    m_list->setObjectName(u"savedRuns"_s);
    m_compare->setObjectName(u"compareSavedRuns"_s);
    m_compare->setMenu(new QMenu(this));
    m_compare->setPopupMode(QToolButton::InstantPopup);
    m_edit->setObjectName(u"editAsLecture"_s);
    m_close->setObjectName(u"closeRuns"_s);
    auto *lines = new QVBoxLayout;
    auto *buttons = new QHBoxLayout;
    row().addLayout(lines);
    lines->setSpacing(3);
    lines->addWidget(m_list); // A run's name needs the whole width.
    lines->addLayout(buttons);
    buttons->addStretch(1);
    for (QToolButton *button : {m_compare, m_edit, m_close}) {
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
        buttons->addWidget(button);
    }
    connect(m_list, &QComboBox::activated, this, &SavedRunBar::pick);
    connect(m_list, &QComboBox::currentIndexChanged, this, &SavedRunBar::updateToolTip);
    connect(m_compare->menu(), &QMenu::aboutToShow, this, &SavedRunBar::fillMenu);
    connect(m_edit, &QToolButton::clicked, this, &SavedRunBar::lectureWanted);
    connect(m_close, &QToolButton::clicked, this, &SavedRunBar::closeWanted);
}

void SavedRunBar::setRuns(const QList<SavedRun> &runs)
{
    m_runs = runs;
    setVisible(!runs.isEmpty());
    retranslate();
    m_compare->setVisible(runs.size() > 1);
    runs.isEmpty() ? deselect() : pick(0);
}

int SavedRunBar::currentRow() const
{
    return m_list->currentIndex();
}

void SavedRunBar::pick(int row)
{
    Q_EMIT picked(m_runs[row]); // First, because any new run on the page deselects.
    m_list->setCurrentIndex(row);
    m_compare->setEnabled(!comparableRows().isEmpty());
}

void SavedRunBar::deselect()
{
    m_list->setCurrentIndex(-1);
    m_compare->setEnabled(false);
}

QList<int> SavedRunBar::comparableRows() const
{
    QList<int> rows;
    for (int row = 0; row < m_runs.size(); ++row) {
        if (row != currentRow() && canCompare(m_runs[row], m_runs[currentRow()]))
            rows << row;
    }
    return rows;
}

void SavedRunBar::fillMenu()
{
    m_compare->menu()->clear();
    for (const int row : comparableRows()) {
        m_compare->menu()->addAction(m_list->itemText(row).replace(u'&', u"&&"_s), this,
                                     [this, row] { Q_EMIT comparisonWanted(m_runs[currentRow()], m_runs[row]); });
    }
}

/// A long name is elided in the list.
void SavedRunBar::updateToolTip()
{
    m_list->setToolTip((tr("Choose one to view it") + u'\n' + m_list->currentText()).trimmed());
}

void SavedRunBar::retranslate()
{
    const int current = currentRow();
    m_list->clear();
    for (const SavedRun &run : std::as_const(m_runs)) {
        const QString label = labelOf(run.recording) + durabilitySuffix(run.recording);
        m_list->addItem(m_runs.size() == 1 ? label : u"%1. %2"_s.arg(m_list->count() + 1).arg(label));
    }
    m_list->setCurrentIndex(current);
    m_list->setOther(tr("Choose one to view it"));
    m_list->setAccessibleName(m_runs.size() == 1 ? tr("Saved run") : tr("Saved runs"));
    updateToolTip();
    m_compare->setText(tr("Side by side"));
    m_compare->setToolTip(tr("Compare this run with another one of the file, and find the first difference"));
    m_edit->setText(tr("Edit as a lecture"));
    m_edit->setToolTip(tr("Open the file on the Lecture page, with a slide for each run"));
    m_close->setText(tr("Close"));
    m_close->setToolTip(tr("Close the file and restore your settings"));
}

void SavedRunBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    LabBar::changeEvent(event);
}

} // namespace retrylab

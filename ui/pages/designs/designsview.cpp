#include "pages/designs/designsview.h"

#include "guarantees/guaranteetext.h"
#include "pages/designs/designcolumn.h"
#include "pages/designs/designoptions.h"
#include "pages/designs/designshelf.h"
#include "pages/designs/designtable.h"
#include "views/durability/filesettingsfield.h"
#include "widgets/pagecolumns.h"

#include <QHBoxLayout>

#include <utility>

namespace retrylab {

DesignsView::DesignsView(DesignShelf &shelf, const QString &workerProgram)
    : m_shelf(shelf), m_column(new DesignColumn(shelf)), m_table(new DesignTable(shelf, workerProgram))
{
    addActions(m_column->actions()); // Their shortcuts work on the whole page.
    auto *columns = new QHBoxLayout(this);
    columns->setContentsMargins({});
    columns->setSpacing(0);
    columns->addWidget(m_column);
    columns->addWidget(new ColumnLine);
    columns->addWidget(m_table, 1);

    connect(m_column, &DesignColumn::useRequested, this, &DesignsView::start);
    connect(m_column, &DesignColumn::failed, this, &PageView::failed);
    connect(m_table, &DesignTable::counterexampleChosen, this, &PageView::counterexampleRequested);
    connect(m_table, &DesignTable::keyNoteChanged, &m_column->options(), &DesignOptions::setKeyNote);
}

void DesignsView::showAdvice()
{
    m_table->showAdvice();
}

/// It ignores what the Lab has borrowed, so that the page is unchanged after one of its counterexamples.
void DesignsView::follow(const Experiment &, const Experiment &own)
{
    const std::optional<Experiment> before = std::exchange(m_followed, own);
    if (!before || GuaranteeSettings::of(*before) != GuaranteeSettings::of(own))
        m_table->setSettings(GuaranteeSettings::of(own));
    const bool wasEditedHere = before && before->design.id == own.design.id && m_shelf.own().contains(own.design);
    if (!before || (before->design != own.design && !wasEditedHere))
        m_shelf.choose(own.design);
}

void DesignsView::start()
{
    if (!problemOf(m_shelf.current()))
        Q_EMIT designChosen(Design(m_shelf.current()), m_table->selectedSettings());
}

/// The table of the supplied lecture. With other settings, it names those instead of the lecture's conclusion.
std::optional<SavedRun> DesignsView::presentedSlide() const
{
    const bool isChanged = m_slideSettings != chapterTable().settings;
    return SavedRun{.recording = {},
                    .words = isChanged ? guaranteeSettingsText(m_slideSettings) : QString(),
                    .scenario = QStringLiteral("guarantees"),
                    .guarantees = GuaranteeTable::withBothReceivers(chapterDesigns(), m_slideSettings)};
}

QWidget *DesignsView::makeSlideSettings()
{
    m_slideSettings = chapterTable().settings;
    auto *field = new FileSettingsField(Qt::Horizontal);
    field->setSettings({m_slideSettings.journal, m_slideSettings.synchronous});
    connect(field, &FileSettingsField::picked, this, [this](const FileSettings &file) {
        m_slideSettings = {file.journal, file.synchronous};
        Q_EMIT presentedSlideChanged();
    });
    return field;
}

FigureContent DesignsView::figureContent() const
{
    return m_table->figureContent();
}

QList<std::pair<QString, Sheet>> DesignsView::sheets() const
{
    return m_table->sheets();
}

} // namespace retrylab

#include "views/guarantees/guaranteepanel.h"

#include "guarantees/guaranteetext.h"
#include "support/base/parallel.h"
#include "views/guarantees/guaranteeview.h"

#include <QEvent>
#include <QHeaderView>
#include <QLabel>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace retrylab {

GuaranteePanel::GuaranteePanel(const QString &workerProgram, Fit fit, QWidget *parent)
    : QWidget(parent), m_source(workerProgram, parallelThreadCount()), m_fit(fit), m_view(new GuaranteeView), m_legend(new QLabel)
{
    m_legend->setObjectName(u"guaranteeLegend"_s);
    m_legend->setTextFormat(Qt::PlainText);
    m_legend->setWordWrap(true);
    m_legend->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    if (fit == Fit::Scroll)
        m_legend->setForegroundRole(QPalette::PlaceholderText);
    else
        m_view->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_view, 1);
    column->addWidget(m_legend);
    if (fit == Fit::Scale) {
        m_view->setFocusPolicy(Qt::TabFocus); // After a click, the arrow keys must still turn the pages.
        m_view->setFillsHeight(true);
        m_view->allowCompact();
        column->setSizeConstraint(QLayout::SetNoConstraint);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    }
    connect(&m_source, &GuaranteeSource::changed, this, &GuaranteePanel::refresh);
}

void GuaranteePanel::refresh()
{
    m_view->setTable(m_source.table());
    m_legend->setText(legendOf(m_source.table()));
    fit();
}

QString GuaranteePanel::legendOf(const GuaranteeTable &table) const
{
    if (m_fit != Fit::Grow) // A slide has no room for instructions, and a page has them in its headline.
        return guaranteeLegend(table);
    return guaranteeLegend(table) + u' ' + tr("Click a failure to play its counterexample.");
}

/// The legend grows by a sentence once a power cut has been sampled.
int GuaranteePanel::reserveLegend()
{
    GuaranteeTable sampled = m_source.table();
    for (DesignGuarantees &row : sampled.rows)
        row.cells[std::size_t(FaultClass::PowerCut)].isSampled = true;
    const int needed = m_legend->fontMetrics().boundingRect(0, 0, width(), 0, Qt::TextWordWrap, legendOf(sampled)).height();
    m_legend->setMinimumHeight(needed);
    return needed;
}

void GuaranteePanel::fit()
{
    if (!isVisible())
        return;
    if (m_fit == Fit::Grow)
        m_view->setFixedHeight(m_view->fitCells());
    else if (m_fit == Fit::Scale)
        scaleText();
}

void GuaranteePanel::scaleText()
{
    constexpr int smallest = 10;
    QFont own = font();
    int pixels = std::max(smallest, height() / int(m_source.table().rows.size() + 8) * 3 / 4);
    for (;; pixels -= 1 + pixels / 30) {
        own.setPixelSize(pixels);
        m_legend->setFont(own);
        m_view->setFont(own);
        m_view->horizontalHeader()->setFont(own);
        const int needed = m_view->fitCells() + layout()->spacing() + reserveLegend();
        if (pixels <= smallest || (needed <= height() && m_view->hasRoomForLabels()))
            break;
    }
    layout()->activate();
}

void GuaranteePanel::showEvent(QShowEvent *)
{
    m_source.setActive(true);
}

void GuaranteePanel::hideEvent(QHideEvent *)
{
    m_source.setActive(false);
}

void GuaranteePanel::resizeEvent(QResizeEvent *)
{
    fit();
}

void GuaranteePanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab

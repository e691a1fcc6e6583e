#include "views/guarantees/guaranteerow.h"

#include "guarantees/guaranteetext.h"
#include "views/guarantees/guaranteechip.h"
#include "widgets/card.h"
#include "widgets/textwidgets.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolTip>

#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

GuaranteeRow::GuaranteeRow(const QString &workerProgram, QWidget *parent)
    : QWidget(parent), m_source(workerProgram), m_title(new SectionTitle), m_note(new NoteLabel)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_note->setObjectName(u"guaranteeNote"_s);
    m_note->setWordWrap(true);
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *lines = new QBoxLayout(QBoxLayout::TopToBottom, this);
    lines->setContentsMargins({});
    lines->addWidget(m_title);
    QHBoxLayout *line = nullptr;
    for (const FaultClass fault : kFaultClasses) {
        if (m_chips.size() % 3 == 0) {
            line = new QHBoxLayout;
            line->setSpacing(kPageSpacing);
            line->setAlignment(Qt::AlignLeft);
            lines->addLayout(line);
        }
        auto *chip = m_chips.emplaceBack(new GuaranteeChip(fault));
        line->addWidget(chip);
        connect(chip, &QAbstractButton::clicked, this, [this, chip] { activate(*chip); });
    }
    lines->addWidget(m_note, 1);
    connect(&m_source, &GuaranteeSource::changed, this, &GuaranteeRow::refresh);
    connect(&m_source, &GuaranteeSource::changed, this, &GuaranteeRow::changed);
    setStacked(true);
}

void GuaranteeRow::setStacked(bool stacked)
{
    static_cast<QBoxLayout *>(layout())->setDirection(stacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    layout()->setSpacing(stacked ? 0 : kPageSpacing);
    m_note->setAlignment(stacked ? Qt::AlignTop : Qt::AlignVCenter);
    m_title->setVisible(stacked);
    refresh();
}

void GuaranteeRow::setDesign(const Design &design, const GuaranteeSettings &settings)
{
    m_source.setTable({settings, {{design}}});
}

void GuaranteeRow::setCaveat(const QString &caveat)
{
    if (std::exchange(m_caveat, caveat) != caveat)
        refresh();
}

void GuaranteeRow::activate(const GuaranteeChip &chip)
{
    if (const auto &failure = chip.guarantee().failure)
        Q_EMIT counterexampleChosen(Experiment(failure->experiment)); // A copy, because the receiver may change the row.
    else
        QToolTip::showText(chip.mapToGlobal(QPoint(0, chip.height())), chip.toolTip(), this);
}

void GuaranteeRow::refresh()
{
    m_title->setText(tr("What this design survives"));
    m_note->setFixedHeight(fontMetrics().size(0, m_title->text() + u'\n' + m_title->text()).height());
    const GuaranteeTable &table = m_source.table();
    if (table.rows.isEmpty())
        return;
    for (const FaultClass fault : kFaultClasses)
        m_chips[int(fault)]->setGuarantee(table.rows.constFirst().under(fault), table.settings, m_caveat);
    setAccessibleName(tr("Guarantees of the design “%1”").arg(table.rows.constFirst().design.title()));
    m_title->setToolTip(guaranteeLegend(table));
    m_note->setText(m_caveat);
    m_note->setToolTip(m_note->text());
    QPalette ink;
    ink.setColor(QPalette::PlaceholderText, colorsOf(palette()).warn);
    m_note->setPalette(ink);
}

void GuaranteeRow::showEvent(QShowEvent *)
{
    m_source.setActive(true);
}

void GuaranteeRow::hideEvent(QHideEvent *)
{
    m_source.setActive(false);
}

void GuaranteeRow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange ||
        event->type() == QEvent::PaletteChange) {
        refresh();
        layout()->activate(); // Qt skips this for a hidden widget, whose reserved place would keep its old height.
    }
    QWidget::changeEvent(event);
}

} // namespace retrylab

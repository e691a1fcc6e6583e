#include "views/guarantees/guaranteerow.h"

#include "guarantees/guaranteetext.h"
#include "views/guarantees/guaranteechip.h"
#include "widgets/elidedlabel.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>
#include <QToolTip>

#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

GuaranteeRow::GuaranteeRow(const QString &workerProgram, QWidget *parent)
    : QWidget(parent), m_source(workerProgram), m_title(new QLabel), m_note(new ElidedLabel), m_all(new QToolButton)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_note->setObjectName(u"guaranteeNote"_s);
    m_all->setObjectName(u"allDesigns"_s);
    m_all->setAutoRaise(true);
    m_all->setFocusPolicy(Qt::TabFocus);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->addWidget(m_title);
    for (const FaultClass fault : kFaultClasses) {
        auto *chip = m_chips.emplaceBack(new GuaranteeChip(fault));
        row->addWidget(chip);
        connect(chip, &QAbstractButton::clicked, this, [this, chip] { activate(*chip); });
    }
    row->addSpacing(2);
    row->addWidget(m_note, 1);
    row->addWidget(m_all);
    connect(m_all, &QToolButton::clicked, this, [this] { Q_EMIT tableWanted(m_source.table().settings); });
    connect(&m_source, &GuaranteeSource::changed, this, &GuaranteeRow::refresh);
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
    const GuaranteeTable &table = m_source.table();
    if (table.rows.isEmpty())
        return;
    for (const FaultClass fault : kFaultClasses)
        m_chips[int(fault)]->setGuarantee(table.rows.constFirst().under(fault), table.settings, m_caveat);
    setAccessibleName(tr("Guarantees of the design “%1”").arg(table.rows.constFirst().design.title()));
    m_title->setText(tr("This design under"));
    m_title->setToolTip(guaranteeLegend(table));
    m_all->setAccessibleName(tr("All designs…"));
    m_all->setToolTip(tr("Compare the guarantees of all designs, and choose one"));
    m_note->setText(noteText());
    m_note->setToolTip(m_note->text());
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, m_caveat.isEmpty() ? colorsOf(ink).dim : colorsOf(ink).warn);
    m_note->setPalette(ink);
    QFont weight;
    weight.setBold(!m_caveat.isEmpty());
    m_note->setFont(weight);
    fit();
}

/// Names each cure once, with the faults that it cures.
QString GuaranteeRow::noteText() const
{
    if (!m_caveat.isEmpty())
        return m_caveat;
    const GuaranteeTable &table = m_source.table();
    QList<std::pair<QString, QStringList>> cures;
    for (const FaultClass fault : kFaultClasses) {
        const QString cure = cureText(table.rows.constFirst().under(fault), table.settings);
        if (cure.isEmpty())
            continue;
        if (cures.isEmpty() || cures.constLast().first != cure)
            cures.append({cure, {}});
        cures.last().second << faultClassTitle(fault);
    }
    QStringList parts(m_namesLevel, u"synchronous "_s + synchronousWord(table.settings.synchronous));
    for (const auto &[cure, faults] : std::as_const(cures))
        parts << faults.join(u", ") + u": "_s + cure;
    return parts.join(u" · ");
}

/// A caveat matters most, then the title, the cures and the button's full name. The cures count with a typical width, so that
/// the chips do not move when one is found.
void GuaranteeRow::fit()
{
    const int line = fontMetrics().height(), spacing = layout()->spacing();
    int room = width() - m_note->fontMetrics().horizontalAdvance(m_caveat) - 4 * spacing;
    for (const GuaranteeChip *chip : std::as_const(m_chips))
        room -= chip->sizeHint().width() + spacing;
    const auto buttonWidth = [&](const QString &text) { return fontMetrics().horizontalAdvance(text) + line; };
    const QSize title = m_title->sizeHint();
    const bool hasTitle = room >= title.width() + buttonWidth(tr("All…"));
    room -= (hasTitle ? title.width() : 0) + (m_caveat.isEmpty() ? 11 * line : 0);
    m_title->setVisible(hasTitle);
    m_all->setText(room >= buttonWidth(tr("All designs…")) ? tr("All designs…") : tr("All…"));
    setFixedHeight(std::max(line + 2, title.height()));
    m_all->setFixedSize(m_all->sizeHint().width(), height());
}

void GuaranteeRow::showEvent(QShowEvent *)
{
    m_source.setActive(true);
}

void GuaranteeRow::hideEvent(QHideEvent *)
{
    m_source.setActive(false);
}

void GuaranteeRow::resizeEvent(QResizeEvent *)
{
    fit();
}

void GuaranteeRow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange || event->type() == QEvent::PaletteChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab

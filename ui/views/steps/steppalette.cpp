#include "views/steps/steppalette.h"

#include "views/steps/railpainting.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QMouseEvent>

#include <algorithm>
#include <utility>

namespace retrylab {

StepChip::StepChip(Step step) : m_step(step)
{
    setObjectName(QStringLiteral("add-") + stepId(step));
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Minimum); // The palette sees to its width.
}

void StepChip::mousePressEvent(QMouseEvent *event)
{
    m_pressed = event->position().toPoint();
    QToolButton::mousePressEvent(event);
}

void StepChip::mouseMoveEvent(QMouseEvent *event)
{
    const bool isPressed = event->buttons() & Qt::LeftButton;
    m_drags = m_drags || (isPressed && (event->position().toPoint() - m_pressed).manhattanLength() >= QApplication::startDragDistance());
    if (m_drags)
        Q_EMIT dragged(event->globalPosition().toPoint());
    else
        QToolButton::mouseMoveEvent(event);
}

void StepChip::mouseReleaseEvent(QMouseEvent *event)
{
    const bool dragged = std::exchange(m_drags, false);
    if (dragged)
        setDown(false); // A drag is no click.
    QToolButton::mouseReleaseEvent(event);
    if (dragged)
        Q_EMIT dropped(event->globalPosition().toPoint());
}

StepPalette::StepPalette(const QList<Step> &steps, QWidget *parent) : QWidget(parent), m_grid(new QGridLayout(this)), m_ghost(new QLabel)
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setSpacing(4);
    m_ghost->setObjectName(QStringLiteral("draggedStep"));
    m_ghost->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_ghost->setAutoFillBackground(true);
    m_ghost->setFrameShape(QFrame::Box);
    m_ghost->setMargin(4);
    m_ghost->hide();
    for (Step step : steps) {
        auto *chip = new StepChip(step);
        chip->setParent(this); // Before a layout takes it: that may be while a hidden palette is asked for its picture.
        m_chips << chip;
        connect(chip, &QToolButton::clicked, this, [this, step] { Q_EMIT added(step); });
        connect(chip, &StepChip::dragged, this, [this, chip](const QPoint &at) {
            m_ghost->setParent(window()); // Over everything that it comes by.
            m_ghost->setText(stepLine(chip->step()));
            m_ghost->adjustSize();
            m_ghost->move(window()->mapFromGlobal(at) - QPoint(m_ghost->width() / 2, m_ghost->height() + 4));
            m_ghost->show();
            m_ghost->raise();
            Q_EMIT dragged(chip->step(), at);
        });
        connect(chip, &StepChip::dropped, this, [this](const QPoint &at) {
            m_ghost->hide();
            m_ghost->setParent(this);
            Q_EMIT dropped(at);
        });
    }
    m_ghost->setParent(this);
    retranslate();
    arrange(); // A page takes its tab order from the layouts, before the first resize.
}

void StepPalette::resizeEvent(QResizeEvent *)
{
    arrange();
}

/// In as many columns as there is room for.
void StepPalette::arrange()
{
    int widest = 1;
    for (const StepChip *chip : std::as_const(m_chips))
        widest = std::max(widest, chip->sizeHint().width());
    const int count = int(m_chips.size());
    setMinimumWidth(std::min(4, count) * widest);
    const int room = std::clamp((width() + m_grid->spacing()) / (widest + m_grid->spacing()), 1, count);
    const int rows = (count + room - 1) / room, columns = (count + rows - 1) / rows;
    if (std::exchange(m_columns, columns) == columns)
        return;
    for (int i = 0; i < count; ++i)
        m_grid->addWidget(m_chips[i], i / columns, i % columns);
}

void StepPalette::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange) {
        retranslate();
        m_columns = 0;
        arrange();
    }
    QWidget::changeEvent(event);
}

void StepPalette::retranslate()
{
    for (StepChip *chip : std::as_const(m_chips)) {
        chip->setText(stepLabel(chip->step()));
        chip->setToolTip(stepDescription(chip->step()) + u'\n' + tr("Drag this step onto the diagram, or click to add it after "
                                                                 "the selected step."));
        chip->setAccessibleName(tr("Add %1").arg(stepLine(chip->step())));
    }
}

} // namespace retrylab

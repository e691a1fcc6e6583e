#include "widgets/settingsrow.h"

#include "widgets/card.h"
#include "widgets/screenreader.h"

#include <QAbstractButton>
#include <QEvent>
#include <QLabel>

#include <algorithm>

namespace retrylab {

void SettingsRow::addField(QWidget *field, const char *name)
{
    field->setObjectName(QString::fromLatin1(name));
    field->setParent(this);
    field->show();
    m_labels.emplace_back(new QLabel(this))->setBuddy(field);
}

void SettingsRow::setText(QWidget *field, const QString &text, const QString &tip, bool showsLabel)
{
    if (auto *button = qobject_cast<QAbstractButton *>(field))
        button->setText(text);
    else if (showsLabel)
        (*std::ranges::find(m_labels, field, &QLabel::buddy))->setText(text);
    field->setToolTip(tip);
    field->setAccessibleName(text);
    describeField(*field, tip);
    arrange();
}

void SettingsRow::arrange()
{
    const int lineHeight = fontMetrics().height() + 8;
    QPoint next;
    for (QLabel *label : std::as_const(m_labels)) {
        QWidget *field = label->buddy();
        label->setVisible(!field->isHidden() && !label->text().isEmpty());
        if (field->isHidden())
            continue;
        const int labelWidth = label->isHidden() ? 0 : label->sizeHint().width() + kPageSpacing;
        const QSize size = field->sizeHint().expandedTo(field->minimumSizeHint()).boundedTo(field->maximumSize());
        if (next.x() > 0 && next.x() + labelWidth + size.width() > width())
            next = {0, next.y() + lineHeight + kPageSpacing};
        label->setGeometry(next.x(), next.y(), labelWidth, lineHeight);
        field->setGeometry(next.x() + labelWidth, next.y(), size.width(), lineHeight);
        next.rx() += labelWidth + size.width() + 2 * kPageSpacing;
    }
    setFixedHeight(next.y() + lineHeight);
}

bool SettingsRow::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        arrange();
    return QWidget::event(event);
}

} // namespace retrylab

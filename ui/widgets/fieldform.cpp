#include "widgets/fieldform.h"

#include "widgets/fieldcolumn.h"
#include "widgets/plaincombo.h"

#include <QCheckBox>
#include <QEvent>
#include <QFormLayout>
#include <QFrame>
#include <QLabel>
#include <QSpinBox>
#include <QVBoxLayout>

namespace retrylab {

FieldForm::FieldForm(QWidget *parent) : QWidget(parent)
{
    auto *content = new QWidget;
    m_column = new FieldColumn(content);
    m_form = new QFormLayout(content);
    m_form->setContentsMargins(8, 6, 8, 6);
    m_form->setVerticalSpacing(5);
    m_form->setHorizontalSpacing(8);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setLabelAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_column);
}

void FieldForm::addField(QWidget *field, const char *objectName, QWidget *label)
{
    field->setObjectName(QString::fromLatin1(objectName));
    m_column->guard(field);
    if (!label) {
        auto *text = new QLabel;
        text->setBuddy(field);
        label = text;
    }
    m_form->addRow(label, field);
}

QCheckBox *FieldForm::addCheck(const char *objectName)
{
    auto *check = new QCheckBox;
    check->setObjectName(QString::fromLatin1(objectName));
    m_form->addRow(check);
    return check;
}

QSpinBox *FieldForm::addNumber(const char *objectName, limits::Range range)
{
    auto *number = new QSpinBox;
    number->setRange(range.low, range.high);
    number->setGroupSeparatorShown(true);
    number->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);
    addField(number, objectName);
    return number;
}

QWidget *FieldForm::addLine()
{
    auto *line = new QFrame;
    line->setFrameShape(QFrame::HLine);
    line->setFrameShadow(QFrame::Plain);
    line->setForegroundRole(QPalette::Mid);
    m_form->addRow(line);
    return line;
}

/// QFormLayout (Qt 6.4) remembers where a hidden row stood, and takes the height of the one that stands there now. Put in
/// anew, it remembers nothing.
void FieldForm::showRow(QWidget *field, bool visible)
{
    if (m_form->isRowVisible(field) == visible)
        return;
    if (!visible) {
        int row = 0;
        QFormLayout::ItemRole role;
        m_form->getWidgetPosition(field, &row, &role);
        const QFormLayout::TakeRowResult taken = m_form->takeRow(row);
        QWidget *label = taken.labelItem ? taken.labelItem->widget() : nullptr;
        delete taken.labelItem; // Before there are new ones: a widget tells only its first item when its size changes.
        delete taken.fieldItem;
        if (label)
            m_form->insertRow(row, label, field);
        else
            m_form->insertRow(row, field);
    }
    m_form->setRowVisible(field, visible);
}

void FieldForm::name(QWidget *field, const QString &label, const QString &tip) const
{
    auto *text = static_cast<QLabel *>(m_form->labelForField(field));
    text->setText(label);
    text->setToolTip(tip);
    describe(field, label, tip);
    if (auto *number = qobject_cast<QSpinBox *>(field))
        number->setToolTip(tip + u'\n' + tr("Range: %L1 to %L2.").arg(number->minimum()).arg(number->maximum()));
}

void FieldForm::label(QAbstractButton *button, const QString &text, const QString &tip)
{
    button->setText(text);
    describe(button, text, tip);
}

void FieldForm::labelReceiver(QAbstractButton *button)
{
    label(button, tr("Receiver deduplicates"), tr("The email service stores message IDs and never sends the same message twice"));
}

void FieldForm::describe(QWidget *widget, const QString &name, const QString &tip)
{
    widget->setToolTip(tip);
    widget->setAccessibleName(name);
    describeField(*widget, tip);
}

void FieldForm::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

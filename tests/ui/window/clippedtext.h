#pragma once

#include "views/steps/stepeditor.h"
#include "widgets/elidedlabel.h"
#include "widgets/fittedlabel.h"
#include "widgets/plaincombo.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QAbstractSpinBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QTabBar>

namespace retrylab {

inline bool isInTip(const QWidget &widget, const QString &text)
{
    return widget.toolTip().contains(text);
}

inline bool canScroll(const QWidget &widget)
{
    for (const QWidget *above = widget.parentWidget(); above && !above->isWindow(); above = above->parentWidget()) {
        if (qobject_cast<const QAbstractScrollArea *>(above))
            return true;
    }
    return false;
}

inline bool hasRoom(const QLabel &label)
{
    if (const auto *fitted = dynamic_cast<const FittedLabel *>(&label))
        return fitted->isWhole();
    if (const auto *line = dynamic_cast<const ElidedLabel *>(&label))
        return line->fontMetrics().horizontalAdvance(line->text()) <= line->contentsRect().width() ||
               isInTip(label, line->text());
    if (label.wordWrap())
        return label.height() >= label.heightForWidth(label.width()) - 1;
    return (label.width() >= label.sizeHint().width() || isInTip(label, label.text())) &&
           label.height() >= label.sizeHint().height() - 1;
}

/// The app uses PlainCombo, which elides. Those of Qt's own dialogs must be as wide as their entries.
inline bool hasRoom(const QComboBox &combo)
{
    const auto *plain = dynamic_cast<const PlainCombo *>(&combo);
    return plain ? plain->shownChoice() == plain->choice() || isInTip(combo, plain->choice())
                 : combo.width() >= combo.sizeHint().width();
}

/// The column headings and tab names that are clipped.
inline QStringList cutTitles(const QWidget &widget)
{
    QStringList cut;
    if (const auto *header = qobject_cast<const QHeaderView *>(&widget); header && header->orientation() == Qt::Horizontal) {
        for (int i = 0; i < header->count(); ++i) {
            const QString title = header->model()->headerData(i, Qt::Horizontal).toString();
            const QString tip = header->model()->headerData(i, Qt::Horizontal, Qt::ToolTipRole).toString();
            if (!header->isSectionHidden(i) && header->sectionSize(i) < header->sectionSizeHint(i) && !tip.contains(title))
                cut << title;
        }
    }
    if (const auto *tabs = qobject_cast<const QTabBar *>(&widget)) {
        for (int i = 0; i < tabs->count(); ++i) {
            if (!tabs->isTabVisible(i))
                continue;
            if (tabs->tabRect(i).right() > tabs->width() ||
                tabs->fontMetrics().horizontalAdvance(tabs->tabText(i)) > tabs->tabRect(i).width())
                cut << tabs->tabText(i);
        }
    }
    return cut;
}

/// The text of a widget that has less room than the text needs.
inline QStringList cutIn(const QWidget &widget)
{
    const auto unless = [](bool isFine, const QString &text) {
        return isFine || text.isEmpty() ? QStringList() : QStringList{text};
    };
    if (const auto *label = qobject_cast<const QLabel *>(&widget))
        return unless(hasRoom(*label), label->text());
    if (const auto *combo = qobject_cast<const QComboBox *>(&widget))
        return unless(hasRoom(*combo), combo->currentText());
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget); button && !button->inherits("QTableCornerButton"))
        return unless(button->width() >= button->sizeHint().width() || isInTip(*button, button->text()), button->text());
    if (const auto *spin = qobject_cast<const QAbstractSpinBox *>(&widget))
        return unless(spin->width() >= spin->minimumSizeHint().width(), spin->text());
    if (const auto *line = qobject_cast<const QLineEdit *>(&widget))
        return unless(line->fontMetrics().horizontalAdvance(line->placeholderText()) <= line->width() - 8,
                      line->placeholderText());
    if (qobject_cast<const StepEditor *>(&widget))
        return unless(widget.height() >= widget.sizeHint().height(), QStringLiteral("the steps"));
    return cutTitles(widget);
}

/// Every visible text of a window that is clipped or covered.
inline QStringList cutTexts(const QWidget &window)
{
    QStringList cut;
    for (const auto *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->window() != &window)
            continue;
        for (const QString &text : cutIn(*widget))
            cut << QStringLiteral("%1 %2: %3")
                       .arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName(), text);
        const bool isText = qobject_cast<const QLabel *>(widget) || qobject_cast<const QAbstractButton *>(widget);
        if (isText && !canScroll(*widget) && widget->visibleRegion().boundingRect() != widget->rect())
            cut << QStringLiteral("%1 %2 is covered")
                       .arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName());
        if (widget->objectName() == u"qt_toolbar_ext_button" || widget->objectName() == u"qt_menubar_ext_button")
            cut << QStringLiteral("a part of it is behind »");
    }
    return cut;
}

} // namespace retrylab

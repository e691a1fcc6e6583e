#pragma once

#include "widgets/screenreader.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QKeyEvent>
#include <QStyleOptionComboBox>
#include <QStylePainter>

#include <algorithm>
#include <limits>

namespace retrylab {

/// A combo box for a narrow column. It elides text that does not fit, and its popup is as wide as the longest entry.
class PlainCombo : public QComboBox
{
public:
    PlainCombo()
    {
        setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        setMinimumContentsLength(6);
        connect(this, &QComboBox::currentTextChanged, this, [this] { describe(); });
    }

    /// Sets the minimum width so that the first `entries` entries are never elided.
    void showWhole(int entries = std::numeric_limits<int>::max()) { m_whole = entries; }
    QSize minimumSizeHint() const override
    {
        QSize size = QComboBox::minimumSizeHint();
        if (m_whole > 0) {
            QStyleOptionComboBox option;
            initStyleOption(&option);
            const QSize content(widestEntry(m_whole) + 8, size.height());
            size.setWidth(style()->sizeFromContents(QStyle::CT_ComboBox, &option, content, this).width());
        }
        return size;
    }

    /// The text for a value that is not in the list. QComboBox's placeholder would widen the box.
    void setOther(const QString &other)
    {
        m_other = other;
        describe();
    }
    QString choice() const { return currentIndex() < 0 ? m_other : currentText(); }

    /// Sets the accessible description. The current choice is put before it, because Qt 6.4 does not report that.
    void setPurpose(const QString &purpose)
    {
        m_purpose = purpose;
        describe();
    }
    const QString &purpose() const { return m_purpose; }

    /// The current text, elided in a way that keeps it distinct from the other entries.
    QString shownChoice() const
    {
        QStyleOptionComboBox option;
        initStyleOption(&option);
        const int room = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this).width() - 4;
        for (const Qt::TextElideMode mode : {Qt::ElideRight, Qt::ElideMiddle, Qt::ElideLeft}) {
            QString shown = fontMetrics().elidedText(choice(), mode, room);
            int alike = 0;
            for (int i = 0; i < count(); ++i)
                alike += itemText(i) != choice() && fontMetrics().elidedText(itemText(i), mode, room) == shown;
            if (alike == 0)
                return shown;
        }
        return fontMetrics().elidedText(choice(), Qt::ElideMiddle, room);
    }

protected:
    void focusInEvent(QFocusEvent *event) override
    {
        describe(); // It may have been filled without a signal.
        QComboBox::focusInEvent(event);
    }
    /// Announces changes made with the arrow keys while the popup is closed, which Qt 6.4 does not do.
    void keyPressEvent(QKeyEvent *event) override
    {
        const QString before = choice();
        QComboBox::keyPressEvent(event);
        if (choice() != before)
            announce(*this, choice());
    }
    void paintEvent(QPaintEvent *) override
    {
        QStylePainter painter(this);
        QStyleOptionComboBox option;
        initStyleOption(&option);
        option.currentText = shownChoice();
        painter.drawComplexControl(QStyle::CC_ComboBox, option);
        painter.drawControl(QStyle::CE_ComboBoxLabel, option);
    }
    void showPopup() override
    {
        view()->setMinimumWidth(widestEntry(count()) + 40);
        QComboBox::showPopup();
        view()->installEventFilter(this);
    }
    /// Escape closes only the popup. Qt 6.4 would also trigger a shortcut, such as the one that ends a presentation.
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
        if (!isKey || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Escape || watched != view())
            return QComboBox::eventFilter(watched, event);
        if (event->type() == QEvent::KeyPress)
            hidePopup();
        event->accept();
        return true;
    }

private:
    void describe() { setAccessibleDescription(m_purpose.isEmpty() ? choice() : choice() + QStringLiteral(". ") + m_purpose); }
    int widestEntry(int entries) const
    {
        int widest = 0;
        for (int i = 0; i < std::min(entries, count()); ++i)
            widest = std::max(widest, fontMetrics().horizontalAdvance(itemText(i)));
        return widest;
    }

    int m_whole = 0;
    QString m_other, m_purpose;
};

/// Describes the purpose of any kind of field to screen readers.
inline void describeField(QWidget &field, const QString &purpose)
{
    if (auto *combo = dynamic_cast<PlainCombo *>(&field))
        combo->setPurpose(purpose);
    else
        field.setAccessibleDescription(purpose);
}

} // namespace retrylab

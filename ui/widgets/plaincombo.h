#pragma once

#include "widgets/screenreader.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QStyleOptionComboBox>
#include <QStylePainter>

#include <algorithm>
#include <limits>

namespace retrylab {

/// A combo box for a narrow column: what does not fit is elided instead of cut, and its list is as wide as its longest
/// entry all the same.
class PlainCombo : public QComboBox
{
public:
    PlainCombo()
    {
        setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        setMinimumContentsLength(6);
        connect(this, &QComboBox::currentTextChanged, this, [this] { describe(); });
    }

    /// Its least width is that of the longest of its first entries, so that none of them is elided.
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

    /// What is shown for a choice that the list does not offer. (QComboBox's placeholder would widen the box.)
    void setOther(const QString &other)
    {
        m_other = other;
        describe();
    }
    QString choice() const { return currentIndex() < 0 ? m_other : currentText(); }

    /// What it is for. A screen reader hears the choice before it, which Qt 6.4 keeps to itself.
    void setPurpose(const QString &purpose)
    {
        m_purpose = purpose;
        describe();
    }
    const QString &purpose() const { return m_purpose; }

    /// The choice as it is shown: elided where that leaves it unlike the other entries.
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
    /// Arrow keys choose in the closed list, of which Qt 6.4 tells nobody.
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

/// What a field is for, whatever it is.
inline void describeField(QWidget &field, const QString &purpose)
{
    if (auto *combo = dynamic_cast<PlainCombo *>(&field))
        combo->setPurpose(purpose);
    else
        field.setAccessibleDescription(purpose);
}

} // namespace retrylab

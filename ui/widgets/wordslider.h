#pragma once

#include "widgets/accessibleitemlist.h"

#include <QKeyEvent>
#include <QSlider>

#include <functional>
#include <utility>

namespace retrylab {

/// A slider whose values have names. Screen readers announce the name instead of the number, and only when the user moves it.
class WordSlider : public QSlider, public AccessibleItemList
{
public:
    /// `words` returns the name of a value.
    explicit WordSlider(std::function<QString(int)> words, QWidget *parent = nullptr)
        : QSlider(Qt::Horizontal, parent), m_words(std::move(words))
    {
    }

    int itemCount() const override { return maximum() - minimum() + 1; }
    int currentItem() const override { return value() - minimum(); }
    QString itemText(int place) const override { return m_words(minimum() + place); }

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        QSlider::keyPressEvent(event);
        announceCurrentItem();
    }

private:
    std::function<QString(int)> m_words;
};

} // namespace retrylab

#pragma once

#include "narration/why.h"

#include <QColor>
#include <QWidget>

#include <tuple>

class QLabel;
class QTextBrowser;

namespace retrylab {

/// Shows an explanation with its verdict.
class WhyPanel : public QWidget
{
    Q_OBJECT
public:
    explicit WhyPanel(QWidget *parent = nullptr);

    using QWidget::show;
    void show(const Why &why);
    /// Makes it plain text under a line, for a parent that scrolls it and gives it its heightForWidth().
    void makeFooter();
    int heightForWidth(int width) const override;
    /// Otherwise the wrapped title would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    /// The keyboard focus has moved into it.
    void focusEntered();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void update();
    void write();

    QLabel *m_title;
    QLabel *m_badge;
    QTextBrowser *m_text; ///< It has a text cursor, so that a screen reader can read it line by line.
    std::tuple<QStringList, QString, QColor> m_written; ///< The paragraphs, the note and its colour.
    Why m_why;
    bool m_isFooter = false;
};

} // namespace retrylab

#pragma once

#include "narration/why.h"

#include <QColor>
#include <QWidget>

#include <optional>
#include <tuple>

class QLabel;
class QTextBrowser;

namespace retrylab {

/// The verdict on what is shown, and why.
class WhyPanel : public QWidget
{
    Q_OBJECT
public:
    explicit WhyPanel(QWidget *parent = nullptr);

    using QWidget::show;
    /// No verdict while there is nothing to judge.
    void show(const Why &why);
    /// Otherwise the wrapped title would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    /// The user has selected this event of the run. The panel keeps its text while the receiver moves there.
    void eventPicked(int index);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void update();
    void write(const QString &text);
    void pick(int line);

    QLabel *m_title;
    QLabel *m_badge;
    QTextBrowser *m_text; ///< With a caret: who only hears it reads it line by line.
    std::tuple<QString, QString, QColor> m_written; ///< Text, note, and the note's ink.
    Why m_why;
    bool m_isPicking = false;
};

} // namespace retrylab

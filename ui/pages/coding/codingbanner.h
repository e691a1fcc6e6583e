#pragma once

#include "pages/coding/codingheadline.h"

#include <QWidget>

#include <utility>

class QBoxLayout;
class QPushButton;

namespace retrylab {

class FittedLabel;

/// The headline of the coding page, with buttons for what to do next.
class CodingBanner : public QWidget
{
    Q_OBJECT
public:
    CodingBanner();

    void showHeadline(const CodingHeadline &headline);
    /// Draws a progress bar along the bottom edge. 0 removes it.
    void setProgress(qreal fraction);
    /// The button is hidden at first.
    QPushButton *addButton(const char *name);
    /// Shows or hides a button from addButton().
    static void offer(QPushButton &button, bool isOffered, const QString &text);
    /// A banner that has only half of the width needs a `detailShare` of 2, which doubles the height of its second text.
    void fitToWindow(int detailShare = 1);

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void applyColors();

    FittedLabel *m_title, *m_detail;
    QBoxLayout *m_words;
    CodingHeadline::Tone m_tone = CodingHeadline::Tone::Neutral;
    qreal m_progress = 0;
};

} // namespace retrylab

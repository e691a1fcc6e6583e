#pragma once

#include <QWidget>

class QLabel;

namespace retrylab {

class FittedLabel;

/// A slide with a title and plain text, as large as the room allows.
class TextSlideView : public QWidget
{
public:
    explicit TextSlideView(QWidget *parent = nullptr);

    /// The opening slide of a lecture is centred.
    void setSlide(const QString &title, const QString &text, bool isOpening);
    /// Shows a table or a picture below the text, without the title. With null, it shows only those. Takes ownership.
    void setPicture(QWidget *picture);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fit();

    FittedLabel *m_title;
    QLabel *m_text;
    QWidget *m_picture = nullptr;
    bool m_isOpening = false;
};

} // namespace retrylab

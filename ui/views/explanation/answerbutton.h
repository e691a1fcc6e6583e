#pragma once

#include <QPushButton>

namespace retrylab {

/// An option of a question, with its key drawn before the text. If the text starts with the key, as a count does, that appears
/// only once.
class AnswerButton : public QPushButton
{
public:
    void setChoice(QChar key, const QString &text);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QSize keySize() const;
    /// With the gap after the key.
    int labelWidth() const;

    QChar m_key;
    QString m_label;
};

} // namespace retrylab

#pragma once

#include <QPlainTextEdit>

namespace retrylab {

/// A field for a sentence or two. It wraps its text and grows with it, but Tab moves the focus as in a one-line field.
class SentenceField : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit SentenceField(QWidget *parent = nullptr);

    /// Does not emit textEdited().
    void setText(const QString &text);
    /// An empty field grows to show all of it.
    void setPlaceholder(const QString &text);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void textEdited(const QString &text);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QSize sizeFor(int textHeight) const;

    bool m_isSettingText = false;
};

} // namespace retrylab

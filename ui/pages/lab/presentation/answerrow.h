#pragma once

#include <QWidget>

namespace retrylab {

/// The options of a question that has been answered, in one line, with the right one marked.
class AnswerRow : public QWidget
{
    Q_OBJECT
public:
    struct Content
    {
        QString lead; ///< Before the options.
        QStringList options = {};
        int right = -1;
        QString remark = {}; ///< After them.
        bool operator==(const Content &) const = default;
    };

    AnswerRow();

    void setContent(const Content &content);
    const Content &content() const { return m_content; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    /// Returns the width. Without a painter, it only measures.
    int layOut(int pixels, QPainter *painter) const;

    Content m_content;
};

} // namespace retrylab

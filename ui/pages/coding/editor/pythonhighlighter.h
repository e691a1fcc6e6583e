#pragma once

#include <QSyntaxHighlighter>
#include <QTextCharFormat>

class QPalette;

namespace retrylab {

/// Highlights Python, and the SQL keywords in its strings.
class PythonHighlighter : public QSyntaxHighlighter
{
public:
    using QSyntaxHighlighter::QSyntaxHighlighter;

    void setPalette(const QPalette &palette);

protected:
    void highlightBlock(const QString &text) override;

private:
    int highlightString(const QString &text, int start, int contents, const QString &quote);

    QTextCharFormat m_keyword, m_string, m_sql, m_number, m_comment;
};

} // namespace retrylab

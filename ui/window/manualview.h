#pragma once

#include <QTextBrowser>

namespace retrylab {

/// Displays one Markdown page and highlights search matches. Links are reported by anchorClicked(), never opened.
class ManualView : public QTextBrowser
{
public:
    explicit ManualView(QWidget *parent = nullptr);

    void setPage(const QString &markdown);
    /// Takes a link fragment; see headingAnchor().
    void scrollToHeading(const QString &anchor);
    void highlight(const QRegularExpression &pattern);
};

} // namespace retrylab

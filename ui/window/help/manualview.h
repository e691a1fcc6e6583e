#pragma once

#include <QCoreApplication>
#include <QTextBrowser>

namespace retrylab {

/// Displays one Markdown page and highlights search matches. Links are reported by anchorClicked(), never opened.
class ManualView : public QTextBrowser
{
    Q_DECLARE_TR_FUNCTIONS(ManualView)
public:
    explicit ManualView(QWidget *parent = nullptr);

    void setPage(const QString &markdown);
    /// Takes a link fragment; see headingAnchor().
    void scrollToHeading(const QString &anchor);
    void highlight(const QRegularExpression &pattern);

protected:
    bool focusNextPrevChild(bool next) override;
    void focusInEvent(QFocusEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitPictures();
    void announceFocusedLink();
};

} // namespace retrylab

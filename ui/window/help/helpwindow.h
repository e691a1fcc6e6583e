#pragma once

#include <QDialog>
#include <QList>
#include <QPointer>
#include <QTimer>

class QAction;
class QLineEdit;
class QListWidget;

namespace retrylab {

class ManualView;

/// The manual and the keyboard shortcuts, with full-text search. Not modal; Escape hides it.
class HelpWindow : public QDialog
{
    Q_OBJECT
public:
    /// The name of the page that is generated from the actions.
    static constexpr QStringView kShortcuts = u"shortcuts";

    explicit HelpWindow(QWidget *parent = nullptr);

    /// The shortcuts page follows these actions as they change or are deleted. Not owned.
    void setActions(const QList<QAction *> &actions);
    /// Opens a link such as "glossary.md" or "designs.md#queues-and-caches", and raises the window.
    void showPage(const QString &link);
    QString page() const;

protected:
    void changeEvent(QEvent *event) override;

private:
    QString markdownOf(const QString &name) const;
    void retranslate();
    void loadPage();
    void reloadPage();
    void reloadShortcuts();
    void filterPages();
    void findNext();

    QStringList m_names;       ///< Of the page in each row; empty for a heading.
    QStringList m_searchIndex; ///< The plain text of each page; built by the first search.
    QLineEdit *m_search;
    QListWidget *m_pages;
    ManualView *m_text;
    QList<QPointer<QAction>> m_actions;
    QString m_shortcuts; ///< The Markdown of that page.
    QTimer m_reload;     ///< Laying a page out is slow, and actions change by the hundred.
};

} // namespace retrylab

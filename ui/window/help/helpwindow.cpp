#include "window/help/helpwindow.h"

#include "widgets/windowsize.h"
#include "window/help/manual.h"
#include "window/help/manualview.h"

#include <QAction>
#include <QEvent>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QScrollBar>
#include <QShortcut>

namespace retrylab {

namespace {

/// Ignores case, and treats spaces and hyphens alike, so that "at most once" finds "at-most-once".
QRegularExpression searchPattern(const QString &query)
{
    QStringList words = query.simplified().replace(u'-', u' ').split(u' ');
    for (QString &word : words)
        word = QRegularExpression::escape(word);
    const QString pattern = query.trimmed().isEmpty() ? QStringLiteral("(?!)") : words.join(QStringLiteral("[- ]"));
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

/// Each section starts with an empty name, for its heading.
QStringList rowNames()
{
    QList<ManualSection> sections = manualSections();
    sections.first().pages << HelpWindow::kShortcuts.toString();
    QStringList names;
    for (const ManualSection &section : std::as_const(sections))
        names << QString() << section.pages;
    return names;
}

} // namespace

HelpWindow::HelpWindow(QWidget *parent)
    : QDialog(parent), m_names(rowNames()), m_search(new QLineEdit), m_pages(new QListWidget), m_text(new ManualView)
{
    m_search->setObjectName(QStringLiteral("search"));
    m_search->setClearButtonEnabled(true);
    m_pages->setObjectName(QStringLiteral("pages"));
    m_pages->addItems(m_names);
    m_pages->setSpacing(2);
    m_pages->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_pages->setCurrentRow(1);
    m_text->setObjectName(QStringLiteral("text"));
    auto *layout = new QGridLayout(this);
    layout->addWidget(m_search, 0, 0);
    layout->addWidget(m_pages, 1, 0);
    layout->addWidget(m_text, 0, 1, 2, 1);
    layout->setColumnStretch(1, 1);

    m_reload.setSingleShot(true);
    m_reload.callOnTimeout(this, &HelpWindow::reloadShortcuts);
    connect(m_pages, &QListWidget::currentRowChanged, this, &HelpWindow::loadPage);
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        filterPages();
        loadPage();
    });
    connect(m_search, &QLineEdit::returnPressed, this, &HelpWindow::findNext);
    connect(m_text, &QTextBrowser::anchorClicked, this, [this](const QUrl &url) { showPage(url.toString()); });
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this, [this] {
        m_search->setFocus();
        m_search->selectAll();
    });
    retranslate();
    resizeWithinScreen(*this, QSize(80, 48) * fontMetrics().height());
}

void HelpWindow::setActions(const QList<QAction *> &actions)
{
    for (const auto &action : m_actions) {
        if (action)
            action->disconnect(this);
    }
    m_actions.clear();
    for (QAction *action : actions) {
        m_actions.append(action);
        connect(action, &QAction::changed, this, [this] { m_reload.start(); });
        connect(action, &QObject::destroyed, this, [this] { m_reload.start(); });
    }
    reloadShortcuts();
}

QString HelpWindow::page() const
{
    return m_names.value(m_pages->currentRow());
}

void HelpWindow::showPage(const QString &link)
{
    const QUrl url(link);
    m_search->clear();
    show();
    if (const qsizetype row = m_names.indexOf(url.fileName()); row > 0)
        m_pages->setCurrentRow(int(row));
    m_text->scrollToHeading(url.fragment());
    raise();
    activateWindow();
    m_pages->setFocus();
}

void HelpWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        retranslate();
    QDialog::changeEvent(event);
}

QString HelpWindow::markdownOf(const QString &name) const
{
    if (name.isEmpty())
        return {};
    if (name != kShortcuts)
        return manualPage(name);
    QList<const QAction *> actions;
    for (const auto &action : m_actions) {
        if (action)
            actions << action.data();
    }
    return shortcutsPage(actions);
}

void HelpWindow::retranslate()
{
    setWindowTitle(tr("Help"));
    m_search->setPlaceholderText(tr("Search the manual"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_pages->setAccessibleName(tr("Pages"));
    QList<ManualSection> sections = manualSections();
    QFont bold = font();
    bold.setBold(true);
    int widest = 0;
    for (int row = 0; row < m_names.size(); ++row) {
        QListWidgetItem &item = *m_pages->item(row);
        if (m_names[row].isEmpty()) {
            item.setText(sections.takeFirst().title);
            item.setFlags(Qt::NoItemFlags);
            item.setFont(bold);
            item.setForeground(palette().text());
            item.setTextAlignment(Qt::Alignment(Qt::AlignLeft | Qt::AlignBottom));
            item.setSizeHint({0, fontMetrics().height() * (row == 0 ? 5 : 8) / 4});
            continue;
        }
        item.setText(markdownOf(m_names[row]).section(u'\n', 0, 0).mid(2)); // After "# ".
        widest = std::max(widest, m_pages->fontMetrics().horizontalAdvance(item.text()));
    }
    m_pages->setFixedWidth(widest + 32);
    m_searchIndex.clear();
    filterPages();
    reloadPage();
}

void HelpWindow::loadPage()
{
    const QListWidgetItem *item = m_pages->currentItem();
    if (!item || item->isHidden()) {
        m_text->setPage(tr("No page contains this text. Try a shorter or different term."));
        return;
    }
    const QRegularExpression query = searchPattern(m_search->text());
    m_text->setPage(markdownOf(page()));
    m_text->setAccessibleName(item->text());
    m_text->highlight(query);
    m_text->find(query);
}

void HelpWindow::reloadPage()
{
    const int position = m_text->verticalScrollBar()->value();
    loadPage();
    m_text->verticalScrollBar()->setValue(position);
}

void HelpWindow::reloadShortcuts()
{
    QString shortcuts = markdownOf(kShortcuts.toString());
    if (shortcuts == m_shortcuts) // An action was only enabled or disabled.
        return;
    m_shortcuts = std::move(shortcuts);
    m_searchIndex.clear();
    if (page() == kShortcuts)
        reloadPage();
}

void HelpWindow::filterPages()
{
    const QString query = m_search->text().simplified();
    if (!query.isEmpty() && m_searchIndex.isEmpty()) {
        for (const QString &name : std::as_const(m_names)) {
            QTextDocument document;
            document.setMarkdown(markdownOf(name));
            m_searchIndex << document.toPlainText();
        }
    }
    QList<int> matches;
    for (int row = 0, heading = 0; row < m_names.size(); ++row) {
        const bool isHeading = m_names[row].isEmpty();
        const bool isMatch = !isHeading && (query.isEmpty() || m_searchIndex[row].contains(searchPattern(query)));
        m_pages->setRowHidden(row, !isMatch);
        if (isHeading)
            heading = row;
        if (isMatch) {
            m_pages->setRowHidden(heading, false);
            matches << row;
        }
    }
    if (!matches.isEmpty() && !matches.contains(m_pages->currentRow()))
        m_pages->setCurrentRow(matches.constFirst());
}

void HelpWindow::findNext()
{
    const QString query = m_search->text().simplified();
    if (query.isEmpty() || m_text->find(searchPattern(query)))
        return;
    for (int offset = 1; offset < m_pages->count(); ++offset) {
        const int row = (m_pages->currentRow() + offset) % m_pages->count();
        if (!m_pages->isRowHidden(row) && !m_names[row].isEmpty())
            return m_pages->setCurrentRow(row);
    }
    loadPage(); // No other page matches: wrap around in this one.
}

} // namespace retrylab

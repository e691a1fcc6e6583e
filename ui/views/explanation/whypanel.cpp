#include "views/explanation/whypanel.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMetaMethod>
#include <QScopedValueRollback>
#include <QTextBlock>
#include <QTextBrowser>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

WhyPanel::WhyPanel(QWidget *parent) : QWidget(parent), m_title(new QLabel), m_badge(new QLabel), m_text(new QTextBrowser)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setObjectName(QStringLiteral("whyTitle"));
    m_badge->setFont(bold);
    m_badge->setObjectName(QStringLiteral("verdict"));
    m_badge->setMargin(4);
    m_badge->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    for (QLabel *label : {m_title, m_badge}) {
        label->setTextFormat(Qt::PlainText); // Payloads and SQLite's messages are not markup.
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_title->setWordWrap(true);
    m_title->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_text->setObjectName(QStringLiteral("why"));
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard | Qt::LinksAccessibleByMouse);
    m_text->setOpenLinks(false);
    m_text->installEventFilter(this);
    connect(m_text, &QTextBrowser::anchorClicked, this, [this](const QUrl &link) { pick(link.fragment().toInt()); });
    m_text->setTabChangesFocus(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->document()->setDocumentMargin(8);

    auto *head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_badge, 0, Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_text, 1);
    update();
}

void WhyPanel::show(const Why &why)
{
    if (m_isPicking)
        return;
    m_why = why;
    m_text->setExtraSelections({});
    update();
}

/// A line of the text stores its index in Why::events as its user state.
void WhyPanel::pick(int line)
{
    const QTextBlock block = m_text->document()->findBlockByNumber(line);
    if (block.userState() < 0)
        return;
    QTextEdit::ExtraSelection selection{QTextCursor(block), {}};
    selection.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    selection.format.setBackground(palette().highlight());
    selection.format.setForeground(palette().highlightedText());
    m_text->setExtraSelections({selection});
    const QScopedValueRollback picking(m_isPicking, true);
    Q_EMIT eventPicked(m_why.events.value(block.userState()).index);
}

bool WhyPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent *>(event)->matches(QKeySequence::InsertParagraphSeparator))
        return QWidget::eventFilter(watched, event);
    pick(m_text->textCursor().blockNumber());
    return true;
}

void WhyPanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        update();
    QWidget::changeEvent(event);
}

void WhyPanel::update()
{
    const Colors &c = colorsOf(palette());
    m_title->setText(m_why.title);
    m_text->setMinimumHeight(3 * fontMetrics().height()); // Less than the default, for small screens.
    const QString text = m_why.lines().join(u'\n');
    m_text->setWhatsThis(tr("Explains whether the retry was safe and why, based on the run up to this point."));
    write(text);
    m_badge->setVisible(m_why.verdict.has_value());
    const QString verdict = m_why.verdict ? verdictWord(*m_why.verdict) + u'.' : QString();
    QStringList all{tr("Why") + u':', m_why.title, verdict, text, m_why.note};
    all.removeAll(QString());
    m_text->setAccessibleName(all.join(u' '));
    if (m_why.verdict) {
        m_badge->setText(verdictLabel(*m_why.verdict));
        const auto [ink, paper] = verdictColors(*m_why.verdict, c);
        const QString sheet = QStringLiteral("#verdict{color:%1;background:%2;border:1px solid %1;border-radius:4px}")
                                  .arg(ink.name(), paper.name());
        if (m_badge->styleSheet() != sheet)
            m_badge->setStyleSheet(sheet);
        m_badge->updateGeometry(); // The border needs room.
    }
}

/// Keeps the scroll position if the text is unchanged.
void WhyPanel::write(const QString &text)
{
    const QColor ink = colorsOf(palette()).dim;
    const auto all = std::tuple(text, m_why.note, ink);
    if (std::exchange(m_written, all) == all)
        return;
    m_text->clear();
    QTextCursor end(m_text->document());
    const auto startLine = [&end](int gap, int indent) {
        QTextBlockFormat format;
        format.setTopMargin(gap);
        format.setLeftMargin(indent);
        format.setTextIndent(-indent);
        end.atStart() ? end.setBlockFormat(format) : end.insertBlock(format, {});
        end.block().setUserState(-1);
    };
    const QStringList lines = m_why.lines();
    const int gap = fontMetrics().height() / 2;
    int cited = 0;
    for (int i = 0; i < lines.size(); ++i) {
        const int listed = i - int(m_why.paragraphs.size());
        startLine(listed > 0 ? 2 : gap, listed < 0 ? 0 : fontMetrics().horizontalAdvance(QStringLiteral("1. ")));
        QTextCharFormat format;
        if (lines[i] == omittedEventsText()) {
            format.setForeground(ink);
        } else if (listed >= 0 && isSignalConnected(QMetaMethod::fromSignal(&WhyPanel::eventPicked))) {
            end.block().setUserState(cited++);
            format.setAnchor(true);
            format.setAnchorHref(QStringLiteral("#%1").arg(end.blockNumber()));
            format.setForeground(palette().link());
            format.setToolTip(tr("Go to this event (Enter)"));
        }
        end.insertText(lines[i], format);
    }
    if (!m_why.note.isEmpty()) {
        QTextCharFormat dim;
        dim.setForeground(ink);
        startLine(gap, 0);
        end.insertText(m_why.note, dim);
    }
    m_text->moveCursor(QTextCursor::Start);
}

} // namespace retrylab

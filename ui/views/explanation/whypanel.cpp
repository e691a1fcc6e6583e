#include "views/explanation/whypanel.h"

#include "widgets/style.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QFocusEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QTextBrowser>
#include <QVBoxLayout>

#include <cmath>
#include <memory>
#include <utility>

namespace retrylab {

namespace {
constexpr int kFooterGap = 9; ///< In pixels, with the line in its middle.
}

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
    m_text->setProperty(kFramelessProperty, true);
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->document()->setDocumentMargin(2);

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
    m_why = why;
    update();
}

void WhyPanel::makeFooter()
{
    m_isFooter = true;
    auto *line = new QFrame;
    line->setFrameStyle(QFrame::HLine | QFrame::Plain);
    line->setForegroundRole(QPalette::Mid);
    line->setFixedHeight(kFooterGap);
    static_cast<QVBoxLayout *>(layout())->insertWidget(0, line);
    layout()->setContentsMargins(2, 2, 2, 0);
    layout()->setSpacing(0);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setMinimumHeight(1);
    m_text->document()->setDocumentMargin(0);
    m_text->installEventFilter(this);
}

int WhyPanel::heightForWidth(int width) const
{
    const QMargins margins = layout()->contentsMargins();
    const int room = width - margins.left() - margins.right();
    const std::unique_ptr<QTextDocument> text(m_text->document()->clone());
    text->setDefaultFont(m_text->font());
    text->setDocumentMargin(m_text->document()->documentMargin());
    text->setTextWidth(room);
    const int head = std::max(m_title->heightForWidth(room), m_why.verdict ? m_badge->sizeHint().height() : 0);
    return margins.top() + kFooterGap + head + int(std::ceil(text->size().height())) + 2;
}

bool WhyPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn && static_cast<QFocusEvent *>(event)->reason() != Qt::MouseFocusReason)
        Q_EMIT focusEntered();
    return QWidget::eventFilter(watched, event);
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
    if (!m_isFooter)
        m_text->setMinimumHeight(3 * fontMetrics().height()); // Less than the default, for small screens.
    const QString text = m_why.paragraphs.join(u'\n');
    m_text->setWhatsThis(tr("Explains the outcome of the selected request, and its cause if one is known."));
    write();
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
void WhyPanel::write()
{
    const QColor ink = colorsOf(palette()).dim;
    const auto all = std::tuple(m_why.paragraphs, m_why.note, ink);
    if (std::exchange(m_written, all) == all)
        return;
    m_text->clear();
    QTextCursor end(m_text->document());
    QTextBlockFormat spaced;
    spaced.setTopMargin(fontMetrics().height() / 3.0);
    const auto addParagraph = [&](const QString &text, const QTextCharFormat &format) {
        end.atStart() ? end.setBlockFormat(spaced) : end.insertBlock(spaced, {});
        end.insertText(text, format);
    };
    for (const QString &paragraph : std::as_const(m_why.paragraphs))
        addParagraph(paragraph, {});
    if (!m_why.note.isEmpty()) {
        QTextCharFormat dim;
        dim.setForeground(ink);
        addParagraph(m_why.note, dim);
    }
    m_text->moveCursor(QTextCursor::Start);
}

} // namespace retrylab

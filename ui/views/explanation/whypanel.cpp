#include "views/explanation/whypanel.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QTextBrowser>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

WhyPanel::WhyPanel(QWidget *parent)
    : QWidget(parent), m_title(new QLabel), m_badge(new QLabel), m_text(new QTextBrowser), m_lessonLink(new QLabel)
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
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->document()->setDocumentMargin(8);
    m_lessonLink->setObjectName(QStringLiteral("whyLesson"));
    m_lessonLink->setTextFormat(Qt::RichText);
    m_lessonLink->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(m_lessonLink, &QLabel::linkActivated, this, [this] { Q_EMIT lessonWanted(QString(m_why.lesson)); });

    auto *head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_badge, 0, Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_lessonLink);
    update();
}

void WhyPanel::show(const Why &why)
{
    m_why = why;
    update();
}

void WhyPanel::setOffersLesson(bool offers)
{
    m_offersLesson = offers;
    update();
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
    const QString text = m_why.paragraphs.join(u'\n');
    m_text->setWhatsThis(tr("Explains the outcome of the selected request, and its cause if one is known."));
    write();
    const QString link = tr("Open the lesson on this topic");
    m_lessonLink->setText(QStringLiteral("<a href=\"lesson\">%1</a>").arg(link.toHtmlEscaped()));
    m_lessonLink->setAccessibleName(link);
    m_lessonLink->setWhatsThis(link);
    m_lessonLink->setVisible(m_offersLesson && !m_why.lesson.isEmpty());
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
    spaced.setTopMargin(fontMetrics().height() / 2.0);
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

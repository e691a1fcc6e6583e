#include "window/statusline.h"

#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QLocale>

#include <algorithm>

namespace retrylab {

StatusLine::StatusLine(QWidget *parent) : QWidget(parent), m_status(new ElidedLabel), m_file(new QLabel(this))
{
    m_status->setParent(this);
    m_status->setObjectName(QStringLiteral("labStatus"));
    m_file->setObjectName(QStringLiteral("fileStatus"));
    m_file->setTextFormat(Qt::PlainText); // A path is not markup.
    m_file->setTextInteractionFlags(Qt::TextSelectableByMouse);
}

void StatusLine::setTexts(const QString &status, const QString &file)
{
    if (status == m_status->text() && file == m_fileText)
        return;
    m_status->setText(status);
    if (std::exchange(m_fileText, file) != file) {
        m_file->setAccessibleName(file);
        m_file->setToolTip(file);
    }
    arrange();
}

QSize StatusLine::minimumSizeHint() const
{
    // The texts change too often to decide the height, but the language may need a taller fallback font.
    return {0, fontMetrics().size(0, QLocale().nativeLanguageName() + u'x').height()};
}

void StatusLine::arrange()
{
    const QFontMetrics metrics = fontMetrics();
    const int gap = metrics.height(), margin = 4;
    const int room = std::max(width() / 5, width() - metrics.horizontalAdvance(m_status->text()) - 2 * gap - 2 * margin);
    m_file->setText(metrics.elidedText(m_fileText, Qt::ElideMiddle, room));
    const int fileWidth = std::max(1, m_file->sizeHint().width()), left = width() - fileWidth - margin;
    m_file->setGeometry(left, 0, fileWidth, height());
    m_status->setGeometry(2 * margin, 0, std::max(0, left - gap / 2 - 2 * margin), height());
}

void StatusLine::resizeEvent(QResizeEvent *)
{
    arrange();
}

void StatusLine::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        arrange();
    else if (event->type() == QEvent::LanguageChange)
        updateGeometry();
}

} // namespace retrylab

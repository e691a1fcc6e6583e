#include "pages/course/missedlist.h"

#include "course/progress/coursestatus.h"
#include "support/i18n/language.h"
#include "widgets/card.h"
#include "widgets/textwidgets.h"

#include <utility>

namespace retrylab {

MissedList::MissedList() : m_title(new SectionTitle)
{
    setObjectName(QStringLiteral("missed"));
    m_title->setWordWrap(true);
    m_title->setFocusPolicy(Qt::TabFocus); // For screen readers. The links follow it.
    makeColumnLayout(*this)->addWidget(m_title);
    layout()->setSpacing(2);
}

void MissedList::setProgress(const QList<Lesson> &lessons, const Progress &progress)
{
    for (QWidget *link : std::exchange(m_links, {})) {
        link->hide();
        link->deleteLater(); // This may be the result of a click on it.
    }
    for (const Lesson &lesson : lessons) {
        const int missed = missedAnswers(lesson, progress);
        if (missed == 0)
            continue;
        auto *link = new LinkButton("retryMissed");
        const QString &title = lesson.proseIn(Language::current()).title;
        link->setText(tr("%1 (%2 of %3 wrong)").arg(title, QString::number(missed), QString::number(lesson.gradedQuestions())));
        link->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // A teacher's title can be long.
        connect(link, &QToolButton::clicked, this, [this, id = lesson.id] { Q_EMIT retryRequested(id); });
        layout()->addWidget(link);
        setTabOrder(m_links.isEmpty() ? m_title : m_links.constLast(), link);
        m_links << link;
    }
    m_title->setText(tr("Try again what you missed. Your first answers still count."));
    m_title->setVisible(!m_links.isEmpty());
}

} // namespace retrylab

#include "pages/classroom/reviewconflictbar.h"

#include "export/sheet/sheet.h"

#include <QGridLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

namespace retrylab {

ReviewConflictBar::ReviewConflictBar()
    : m_explanation(new QLabel), m_other(new QPlainTextEdit), m_useOther(new QPushButton), m_keep(new QPushButton)
{
    setFrameShape(QFrame::StyledPanel);
    m_other->setObjectName(QStringLiteral("otherReview"));
    m_useOther->setObjectName(QStringLiteral("useOtherReview"));
    m_keep->setObjectName(QStringLiteral("keepReview"));
    QFont bold;
    bold.setBold(true);
    m_explanation->setFont(bold);
    m_explanation->setWordWrap(true);
    m_other->setReadOnly(true);
    m_other->setTabChangesFocus(true);
    m_other->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The two buttons set its height.
    auto *layout = new QGridLayout(this);
    layout->addWidget(m_explanation, 0, 0, 1, 2);
    layout->addWidget(m_other, 1, 0, 2, 1);
    layout->addWidget(m_useOther, 1, 1);
    layout->addWidget(m_keep, 2, 1);
    for (QPushButton *button : {m_useOther, m_keep}) {
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, [this, button] { Q_EMIT resolved(button == m_useOther); });
    }
    hide();
}

void ReviewConflictBar::setConflict(const std::optional<TeacherEdit> &other)
{
    setVisible(other.has_value());
    if (!other)
        return;
    m_explanation->setText(tr("Another review of this submission was saved. No score goes into the gradebook until you choose."));
    m_other->setAccessibleName(tr("The other review"));
    m_other->setPlainText((other->score ? tr("Score: %1").arg(*other->score) : tr("Score: from the tests")) + u'\n' +
                          (other->comment.isEmpty() ? tr("No comment") : tr("Comment: %1").arg(printableText(other->comment))));
    m_useOther->setText(tr("Use this other review"));
    m_keep->setText(tr("Keep the review below"));
}

} // namespace retrylab

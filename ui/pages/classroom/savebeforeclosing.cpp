#include "pages/classroom/savebeforeclosing.h"

#include "pages/classroom/savequeue.h"

#include <QMessageBox>
#include <QPushButton>

namespace retrylab {

SaveBeforeClosing::SaveBeforeClosing(SaveQueue &saves, QWidget *window) : QObject(window), m_saves(saves), m_window(window)
{
    connect(&saves, &SaveQueue::finished, this, [this] {
        if (m_saves.isIdle())
            finish(true);
        else if (!m_question)
            ask();
    });
    saves.retry();
}

SaveBeforeClosing::~SaveBeforeClosing()
{
    delete m_question;
}

void SaveBeforeClosing::ask()
{
    m_question = new QMessageBox(QMessageBox::Warning, tr("Discard the grades?"),
                                 tr("Some grades or comments could not be saved. If you close this window, they may be lost.") +
                                     QStringLiteral("\n\n") + m_saves.error().value_or(Error()).text(),
                                 QMessageBox::NoButton, m_window);
    m_question->setTextFormat(Qt::PlainText);
    QPushButton *retry = m_question->addButton(tr("Try again"), QMessageBox::AcceptRole);
    QPushButton *discard = m_question->addButton(tr("Discard"), QMessageBox::DestructiveRole);
    retry->setObjectName(QStringLiteral("retrySavingGrades"));
    discard->setObjectName(QStringLiteral("discardGrades"));
    m_question->setDefaultButton(m_question->addButton(tr("Cancel"), QMessageBox::RejectRole));
    connect(m_question, &QDialog::finished, this, [this, retry, discard] {
        const QAbstractButton *clicked = m_question->clickedButton();
        std::exchange(m_question, nullptr)->deleteLater();
        if (clicked == retry)
            m_saves.retry();
        else
            finish(clicked == discard);
    });
    m_question->open();
}

void SaveBeforeClosing::finish(bool closes)
{
    m_saves.disconnect(this);
    delete m_question;
    if (closes)
        Q_EMIT mayClose();
    deleteLater();
}

} // namespace retrylab

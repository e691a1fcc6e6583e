#include "pages/course/handinwriter.h"

#include "pages/course/lessonsession.h"
#include "session/progressstore.h"
#include "support/i18n/language.h"

#include <QDir>
#include <QFileDialog>
#include <QInputDialog>
#include <QLineEdit>
#include <QSettings>

#include <algorithm>

namespace retrylab {

namespace {
const QString kNameSetting = QStringLiteral("learner");
}

HandInWriter::HandInWriter(QWidget &page, ProgressStore &store, LessonSession &session)
    : m_page(page), m_store(store), m_session(session), m_name(new QLineEdit(&page))
{
    m_name->setObjectName(QStringLiteral("learner"));
    m_name->setMaxLength(100);
    m_name->setText(QSettings().value(kNameSetting).toString());
    connect(m_name, &QLineEdit::textChanged, this, [this] { QSettings().setValue(kNameSetting, m_name->text()); });
    connect(&m_session, &LessonSession::wrote, this, &HandInWriter::reportSaved);
}

void HandInWriter::start()
{
    if (!m_name->text().trimmed().isEmpty())
        return chooseFile();
    auto *question = new QInputDialog(m_page.window());
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->setWindowTitle(tr("Hand in"));
    question->setLabelText(tr("Your name, so that your teacher knows whose hand-in it is:"));
    const auto takeName = [this](const QString &name) {
        m_name->setText(name.trimmed());
        chooseFile();
    };
    connect(question, &QInputDialog::textValueSelected, this, takeName, Qt::QueuedConnection); // After the question has closed.
    question->open();
}

void HandInWriter::chooseFile()
{
    const QStringList filters{tr("PDF (*.pdf)"), tr("HTML (*.html)"), tr("Markdown (*.md)")}; // In the order of ReportFormat.
    QString chosen = filters.constFirst();
    QString name = QStringLiteral("retry-lab ") + m_name->text().left(40); // A whole class saves into one folder.
    name.removeIf([](QChar c) { return !c.isLetterOrNumber() && c != u' ' && c != u'-'; });
    const QString path = QFileDialog::getSaveFileName(&m_page, tr("Hand in"),
                                                      QDir::home().filePath(name.simplified() + QStringLiteral(".pdf")),
                                                      filters.join(QStringLiteral(";;")), &chosen);
    if (!path.isEmpty())
        write(path, ReportFormat(std::max(qsizetype(0), filters.indexOf(chosen))));
}

void HandInWriter::write(const QString &path, ReportFormat chosen)
{
    m_store.refresh([this, path, format = reportFormatOf(path).value_or(chosen)] {
        const HandIn answers = handInOf(m_lessons, m_store.progress(), m_name->text().trimmed(), QDateTime::currentDateTime());
        QString notice;
        const QByteArray file = reportFile(m_lessons, answers, format, &notice);
        m_session.write(path, format, file, notice);
    });
}

void HandInWriter::reportSaved(const QString &path, const QString &notice)
{
    const Progress &progress = m_store.progress();
    QStringList unfinished, unexplained;
    for (const Lesson &lesson : m_lessons) {
        const auto isOnlyDraft = [&](const Question &question) {
            return !progress.drafts.value(lesson.id).value(question.id).text.isEmpty() &&
                   !progress.firstAnswers(lesson.id).contains(question.id);
        };
        if (std::ranges::any_of(lesson.questions, isOnlyDraft))
            unfinished << lesson.proseIn(Language::current()).title;
        const auto isBlankText = [&](const Question &question) {
            return question.kind == Question::Kind::Explain && progress.entered(lesson.id, question).text.trimmed().isEmpty();
        };
        if (!progress.firstAnswers(lesson.id).isEmpty() && std::ranges::any_of(lesson.questions, isBlankText))
            unexplained << lesson.proseIn(Language::current()).title;
    }
    const QString blank = unexplained.isEmpty() ? QString()
                                                : tr("A written answer is empty in: %1. You can write it and hand in again.")
                                                      .arg(unexplained.join(u"; "));
    Q_EMIT saved(path, unfinished, QStringList{blank, notice}.join(u'\n').trimmed());
}

void HandInWriter::retranslate()
{
    m_name->setPlaceholderText(tr("Your name, for the hand-in"));
    m_name->setAccessibleName(tr("Name"));
    m_name->setToolTip(tr("Appears on your hand-in"));
}

} // namespace retrylab

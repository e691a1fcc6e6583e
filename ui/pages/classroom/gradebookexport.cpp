#include "pages/classroom/gradebookexport.h"

#include "classroom/gradebook/gradebookfill.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/gradebookreader.h"
#include "classroom/gradebook/uploadsteps.h"
#include "pages/classroom/classtexts.h"
#include "pages/classroom/gradingsession.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "support/files/atomicwrite.h"
#include "widgets/windowsize.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace retrylab {

namespace {

/// Cancelling it ends the export.
void openStep(QDialog *dialog, QObject *owner)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &QDialog::rejected, owner, &QObject::deleteLater);
    dialog->open();
}

QDialogButtonBox *layOutStep(QDialog *dialog, const QList<QWidget *> &parts, QDialogButtonBox::StandardButtons choices)
{
    auto *layout = new QVBoxLayout(dialog);
    auto *buttons = new QDialogButtonBox(choices);
    for (QWidget *part : parts)
        layout->addWidget(part);
    layout->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

} // namespace

GradebookExport::GradebookExport(GradingSession &session, QWidget *parent) : QObject(parent), m_session(session), m_window(parent)
{
    auto *dialog = new QFileDialog(m_window, tr("Choose Moodle’s grading worksheet or Canvas’s gradebook export"),
                                   QFileInfo(session.download()).absolutePath(),
                                   tr("CSV files (*.csv *.tsv *.txt);;All files (*)"));
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &GradebookExport::read);
    openStep(dialog, this);
}

void GradebookExport::read(const QString &source)
{
    m_source = source;
    BackgroundTask::run(
        *this,
        [source, submissions = m_session.grades().submissions()]() -> Result<Gradebook> {
            auto book = readGradebook(source);
            if (const auto checked = book ? checkGradebookMatches(*book, submissions) : Done{}; !checked)
                return checked.error();
            return book;
        },
        [this](const Result<Gradebook> &book) {
            if (!book)
                showError(book.error());
            else if (book->needsColumnChoice())
                chooseColumn(*book);
            else
                chooseTarget(*book, book->columns.constFirst());
        });
}

void GradebookExport::chooseColumn(const Gradebook &book)
{
    auto *dialog = new QDialog(m_window);
    dialog->setWindowTitle(tr("Fill in the gradebook"));
    auto *question = new QLabel(tr("Which column gets the scores?"));
    auto *omitted = new QLabel(columnsWithoutPointsText(book));
    omitted->setTextFormat(Qt::PlainText);
    omitted->setWordWrap(true);
    auto *list = new QListWidget;
    list->setObjectName(QStringLiteral("gradebookColumns"));
    question->setBuddy(list);
    for (const Gradebook::Column &column : book.columns)
        list->addItem(tr("%1, out of %2").arg(column.title.simplified(), QString::number(column.maximum)));
    QPushButton *ok = layOutStep(dialog, {question, list, omitted}, QDialogButtonBox::Ok | QDialogButtonBox::Cancel)
                          ->button(QDialogButtonBox::Ok);
    omitted->setVisible(!omitted->text().isEmpty());
    ok->setEnabled(false); // No default, because a wrong column would replace the scores of another assignment.
    connect(list, &QListWidget::itemSelectionChanged, ok, [list, ok] { ok->setEnabled(!list->selectedItems().isEmpty()); });
    connect(list, &QListWidget::itemDoubleClicked, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this, [this, book, list] { chooseTarget(book, book.columns.at(list->currentRow())); });
    dialog->resize(420, 300);
    openStep(dialog, this);
}

void GradebookExport::chooseTarget(const Gradebook &book, const Gradebook::Column &column)
{
    const QFileInfo source(m_source);
    const QString name = source.fileName() == u"gradebook.csv" ? QStringLiteral("gradebook-2.csv")
                                                               : QStringLiteral("gradebook.csv");
    auto *dialog = new QFileDialog(m_window, tr("Save the copy with the scores"), source.dir().filePath(name),
                                   tr("CSV files (*.csv)"));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    connect(dialog, &QFileDialog::fileSelected, this, [this, book, column](const QString &target) {
        m_session.reloadReviews([this, book, column, target] { write(book, column, target); });
    });
    openStep(dialog, this);
}

void GradebookExport::write(const Gradebook &book, const Gradebook::Column &column, const QString &target)
{
    const auto work = [book, column, target, source = m_source, grades = m_session.grades()]() -> Result<QStringList> {
        const FilledGradebook filled = fillGradebook(book, column, grades.submissions(), grades.records());
        const auto checked = checkGradebookTarget(source, target);
        if (const auto written = checked ? writeWhole(target, filled.file, FileAccess::Private) : checked; !written)
            return written.error();
        return gradebookReport(filled, book, column, target);
    };
    BackgroundTask::run(*this, work, [this, platform = book.platform](const Result<QStringList> &report) {
        report ? showReport(*report, platform) : showError(report.error());
    });
}

void GradebookExport::showReport(const QStringList &lines, LearningPlatform platform)
{
    Q_EMIT saved();
    auto *dialog = new QDialog(m_window);
    dialog->setWindowTitle(tr("Fill in the gradebook"));
    auto *text = new ClassTextList;
    text->setObjectName(QStringLiteral("gradebookReport"));
    text->setAccessibleName(dialog->windowTitle());
    QList<ClassTextList::Item> items{
        {tr("Result"), lines.join(QStringLiteral("\n\n"))},
        {tr("To upload the copy to %1:").arg(platformTitle(platform)), uploadSteps(platform).join(u'\n')}};
    if (const auto &error = m_session.readError())
        items.prepend({tr("This copy may be out of date"), error->text()});
    text->setItems(items);
    layOutStep(dialog, {text}, QDialogButtonBox::Close);
    resizeWithinScreen(*dialog, {720, 440});
    openStep(dialog, this);
}

void GradebookExport::showError(const Error &error)
{
    auto *message = new QMessageBox(QMessageBox::Warning, tr("Fill in the gradebook"), recordError(error), QMessageBox::Ok,
                                    m_window);
    message->setTextFormat(Qt::PlainText);
    openStep(message, this);
    deleteLater();
}

} // namespace retrylab

#include "pages/coding/editor/solutiondialog.h"

#include "handlers/assignments/assignments.h"
#include "handlers/stages/modelsolution.h"
#include "pages/coding/editor/codeeditor.h"
#include "widgets/windowsize.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>

namespace retrylab {

namespace {

void addCodeColumn(QGridLayout &layout, int column, const QString &title, const QString &code)
{
    auto *view = new CodeEditor;
    view->setAccessibleName(title);
    view->setReadOnly(true);
    view->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    view->setPython(true);
    view->setPlainText(code);
    layout.addWidget(new QLabel(QStringLiteral("<b>%1</b>").arg(title)), 0, column);
    layout.addWidget(view, 1, column);
    layout.setColumnStretch(column, 1);
}

} // namespace

SolutionDialog::SolutionDialog(const QString &code, ProgramStage stage, QWidget *parent) : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Model solution"));
    const bool isFinal = stage == assignmentOf(stage).stages().constLast();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QGridLayout(this);
    addCodeColumn(*layout, 0, tr("Your code"), code);
    addCodeColumn(*layout, 1, isFinal ? windowTitle() : tr("Model solution, up to this stage only"), modelSolution(stage));
    layout->addWidget(buttons, 2, 0, 1, 2);
    resizeWithinScreen(*this, {1100, 680});
}

} // namespace retrylab

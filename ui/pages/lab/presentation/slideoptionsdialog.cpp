#include "pages/lab/presentation/slideoptionsdialog.h"

#include "export/lecture/slide.h"
#include "model/history/moment.h"
#include "narration/prediction.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

SlideOptionsDialog::SlideOptionsDialog(SavedRun step, QWidget *parent)
    : QDialog(parent), m_step(std::move(step)), m_question(new QComboBox), m_askedAt(new QComboBox),
      m_wording(new QLineEdit(m_step.question)), m_preview(new QLabel), m_timeline(new QCheckBox(tr("Trace"))),
      m_tables(new QCheckBox(tr("Tables"))), m_storage(new QCheckBox(tr("Storage layers"))),
      m_live(new QCheckBox(tr("Run it again live on the lab file, instead of replaying it"))),
      m_optional(new QCheckBox(tr("Optional: it can be skipped when time is short")))
{
    setWindowTitle(tr("Question and panels"));
    setAttribute(Qt::WA_DeleteOnClose);
    const SlideOptions options = slideOptions(m_step);
    m_question->setObjectName(u"slideQuestion"_s);
    m_askedAt->setObjectName(u"slideAskedAt"_s);
    m_wording->setObjectName(u"slideWording"_s);
    m_wording->setMaxLength(int(std::max(maxSlideTextLength, m_step.question.size())));
    m_wording->setMinimumWidth(24 * fontMetrics().height());
    m_preview->setObjectName(u"slideChoices"_s);
    m_preview->setTextFormat(Qt::PlainText);
    const std::tuple<QCheckBox *, QString, bool> boxes[]{{m_timeline, u"slideTimeline"_s, options.showsTimeline},
                                                         {m_tables, u"slideTables"_s, options.showsTables},
                                                         {m_storage, u"slideStorage"_s, options.showsStorage},
                                                         {m_live, u"slideLive"_s, options.runsLive},
                                                         {m_optional, u"slideOptional"_s, options.isOptional}};
    for (const auto &[box, name, isChecked] : boxes) {
        box->setObjectName(name);
        box->setChecked(isChecked);
    }
    if (!scenarioOf(m_step) && !canRunLive(m_step.recording)) {
        m_live->setEnabled(false);
        m_live->setToolTip(tr("This run depends on earlier rows or on manual actions, so it can only be replayed"));
    }
    fillLists(options);

    auto *panels = new QHBoxLayout;
    for (QCheckBox *box : {m_timeline, m_tables, m_storage})
        panels->addWidget(box);
    panels->addStretch();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    auto *form = new QFormLayout(this);
    form->addRow(tr("Ask for"), m_question);
    form->addRow(tr("Wording"), m_wording);
    form->addRow(tr("Choices"), m_preview);
    form->addRow(tr("When"), m_askedAt);
    form->addRow(tr("Show"), panels);
    form->addRow(m_live);
    form->addRow(m_optional);
    form->addRow(buttons);
    for (int row = 0; m_step.isText() && row < form->rowCount() - 2; ++row)
        form->setRowVisible(row, false);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_question, &QComboBox::currentIndexChanged, this, &SlideOptionsDialog::updatePreview);
    updatePreview();
}

void SlideOptionsDialog::fillLists(const SlideOptions &options)
{
    using Asked = SlideOptions::Question;
    const std::pair<Asked, QString> questions[]{{Asked::None, tr("nothing")},
                                                {Asked::Jobs, tr("the number of jobs")},
                                                {Asked::Emails, tr("the number of emails")},
                                                {Asked::Charges, tr("the number of charges")},
                                                {Asked::RowsAfterCrash, tr("the rows right after the crash")},
                                                {Asked::LastReply, tr("the last reply")},
                                                {Asked::Outcome, tr("the outcome of the requests")}};
    for (const auto &[question, name] : questions) {
        if (question == options.question || canAsk(question, m_step.recording.experiment))
            m_question->addItem(name, int(question));
    }
    m_question->setCurrentIndex(m_question->findData(int(options.question)));
    m_askedAt->addItems({tr("before the run"), tr("just before the crash"), tr("just after the crash")});
    m_askedAt->setCurrentIndex(int(options.askedAt));
}

SavedRun SlideOptionsDialog::step() const
{
    SavedRun step = m_step;
    step.question = m_wording->text().trimmed();
    step.options = SlideOptions{.question = SlideOptions::Question(m_question->currentData().toInt()),
                                .askedAt = SlideOptions::AskedAt(m_askedAt->currentIndex()),
                                .showsTimeline = m_timeline->isChecked() || !(m_tables->isChecked() || m_storage->isChecked()),
                                .showsTables = m_tables->isChecked(),
                                .showsStorage = m_storage->isChecked(),
                                .isOptional = m_optional->isChecked(),
                                .runsLive = m_live->isChecked(),
                                .request = slideOptions(m_step).request};
    return step;
}

void SlideOptionsDialog::updatePreview()
{
    SavedRun standard = step();
    standard.question.clear();
    const std::optional<CrashQuestion> question = slideOf(standard).prediction;
    const Moment end = endOf(m_step.recording);
    m_wording->setEnabled(question.has_value());
    m_askedAt->setEnabled(question && end.kill());
    QStringList choices = question ? choicesOf(*question) : QStringList();
    if (question)
        choices[correctChoice(*question, end)] += u" ✓"_s;
    m_wording->setPlaceholderText(question ? wordsOf(*question).first : QString());
    m_preview->setText(choices.join(u"  ·  "_s));
}

} // namespace retrylab

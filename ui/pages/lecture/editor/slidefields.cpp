#include "pages/lecture/editor/slidefields.h"

#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "narration/prediction.h"
#include "pages/lecture/document/lecturedocument.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/plaincombo.h"
#include "widgets/sentencefield.h"
#include "widgets/textwidgets.h"

#include <QCheckBox>
#include <QScopedValueRollback>

namespace retrylab {

SlideFields::SlideFields(LectureDocument &document, std::function<QString(int)> titleAt)
    : m_document(document), m_titleAt(std::move(titleAt)), m_reveal(new LinkButton("showConclusion")), m_warning(new QLabel)
{
    QVBoxLayout *column = makePageLayout(*this);
    column->setSpacing(2);
    m_warning->setObjectName(QStringLiteral("textTooLong"));
    m_warning->setWordWrap(true);
    column->addWidget(m_warning);
    m_title = addText("slideName", &SavedRun::name);
    m_caption = addText("slideCaption", &SavedRun::words);
    m_question = addChoices("slideQuestion");
    m_wording = addText("slideWording", &SavedRun::question);
    m_moment = addChoices("slideAskedAt");
    column->addWidget(m_reveal);
    m_answerTitle = addText("answerTitle", &SavedRun::answerTitle);
    m_conclusion = addText("conclusion", &SavedRun::conclusion);
    m_picture = addChoices("slidePicture");
    m_comparison = addChoices("slideComparison");
    column->addSpacing(kPageSpacing);
    m_live = addSwitch("slideLive", &SlideOptions::runsLive);
    m_optional = addSwitch("slideOptional", &SlideOptions::isOptional);
    column->addStretch(1);

    connect(&document, &LectureDocument::currentChanged, this, &SlideFields::showSlide);
    connect(m_reveal, &QToolButton::clicked, this, [this] {
        setAnswerHidden(false);
        m_answerTitle->setFocus();
    });
    retranslate();
}

void SlideFields::addLabelled(QWidget *field, const char *name)
{
    auto *label = m_labels[field] = new SectionTitle;
    label->setBuddy(field);
    label->setContentsMargins(0, kPageSpacing, 0, 0);
    field->setObjectName(QString::fromLatin1(name));
    field->installEventFilter(this);
    layout()->addWidget(label);
    layout()->addWidget(field);
}

SentenceField *SlideFields::addText(const char *name, QString SavedRun::*text)
{
    auto *field = new SentenceField;
    field->setUndoRedoEnabled(false);                                 // The document has the history.
    field->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // The column scrolls instead.
    addLabelled(field, name);
    connect(field, &SentenceField::textEdited, this, [this, field, text](const QString &typed) {
        const QScopedValueRollback typing(m_isTyping, true);
        edit([&](SavedRun &slide) { slide.*text = typed; }, field->objectName());
    });
    return field;
}

PlainCombo *SlideFields::addChoices(const char *name)
{
    auto *field = new PlainCombo;
    addLabelled(field, name);
    connect(field, &QComboBox::activated, this, [this, field](int index) {
        if (const SlideChoice choice = m_choices[field].at(index); !choice.isCurrent)
            edit(choice.apply);
    });
    return field;
}

QCheckBox *SlideFields::addSwitch(const char *name, bool SlideOptions::*option)
{
    auto *box = new QCheckBox;
    box->setObjectName(QString::fromLatin1(name));
    layout()->addWidget(box);
    connect(box, &QCheckBox::clicked, this,
            [this, option](bool isChecked) { edit([&](SavedRun &slide) { ownOptions(slide).*option = isChecked; }); });
    return box;
}

void SlideFields::guardIn(FieldColumn &column)
{
    for (PlainCombo *field : {m_question, m_moment, m_picture, m_comparison})
        column.guard(field);
}

void SlideFields::setAnswerHidden(bool hidden)
{
    if (std::exchange(m_isAnswerHidden, hidden) != hidden)
        showSlide();
}

void SlideFields::focusTitle()
{
    m_title->setFocus();
}

void SlideFields::edit(const std::function<void(SavedRun &)> &change, const QString &field)
{
    SavedRun slide = *m_document.current();
    change(slide);
    m_document.replace(m_document.currentRow(), slide, field);
}

void SlideFields::setShown(QWidget *field, bool shown)
{
    field->setVisible(shown);
    m_labels[field]->setVisible(shown);
}

void SlideFields::setChoices(PlainCombo *field, const QList<SlideChoice> &choices)
{
    m_choices[field] = choices;
    field->clear();
    for (const SlideChoice &choice : choices)
        field->addItem(choice.text);
    const auto current = std::ranges::find_if(choices, &SlideChoice::isCurrent);
    field->setCurrentIndex(current == choices.end() ? -1 : int(current - choices.begin()));
}

void SlideFields::showSlide()
{
    const SavedRun slide = m_document.current() ? *m_document.current() : SavedRun();
    setEnabled(m_document.current() != nullptr);
    m_warning->setVisible(hasOverlongText(slide));
    if (m_isTyping) // An emptied field must not fill with its default again.
        return;
    showTexts(slide);
    showOptions(slide);
}

/// An example's texts appear in the fields, so that they can be edited.
void SlideFields::showTexts(const SavedRun &slide)
{
    const bool hasRun = !slide.isText();
    const Slide example = scenarioOf(slide) ? slideOf({.recording = slide.recording, .scenario = slide.scenario}) : Slide();
    const auto show = [](SentenceField *field, const QString &own, const QString &usual, const QString &hint) {
        if (const QString text = own.isEmpty() ? usual : own; text != field->toPlainText())
            field->setText(text);
        field->setPlaceholder(usual.isEmpty() ? hint : usual);
    };
    const bool hasOwnTitle = m_document.current() && !slide.name.isEmpty();
    show(m_title, slide.name, example.title,
         hasOwnTitle || !m_document.current() ? QString() : m_titleAt(m_document.currentRow()));
    show(m_caption, slide.words, example.caption,
         hasRun ? tr("One or two sentences that do not give the answer away") : tr("A line that starts with “- ” gets a bullet"));
    show(m_answerTitle, slide.answerTitle, example.answerTitle, tr("The lesson in a few words"));
    show(m_conclusion, slide.conclusion, example.conclusion, tr("If this is empty, the slide states the run’s result"));
    const auto question = hasRun ? questionAbout(slide.recording.experiment, slideOptions(slide).question) : std::nullopt;
    show(m_wording, slide.question, {}, question ? wordsOf(*question).first : QString());

    describe(m_caption, hasRun ? tr("What happens") : tr("Text"), tr("The class sees this below the title"));
    const bool hidesAnswer = m_isAnswerHidden && !(m_answerTitle->toPlainText() + m_conclusion->toPlainText()).isEmpty();
    setShown(m_wording, question.has_value());
    setShown(m_answerTitle, hasRun && !hidesAnswer);
    setShown(m_conclusion, hasRun && !hidesAnswer);
    m_reveal->setVisible(hasRun && hidesAnswer);
}

void SlideFields::showOptions(const SavedRun &slide)
{
    const SlideOptions options = slideOptions(slide);
    const bool hasRun = !slide.isText();
    const QList<Event> &events = slide.recording.events;
    const bool hasCrash = std::ranges::find(events, EventKind::Killed, &Event::kind) != events.end();
    setShown(m_question, hasRun);
    setShown(m_picture, hasRun && !slide.comparedRun);
    setShown(m_comparison, hasRun);
    setShown(m_moment, hasCrash && options.question != SlideOptions::Question::None && !options.isCovered());
    m_optional->setChecked(options.isOptional);
    m_live->setVisible(hasRun);
    if (!hasRun)
        return;
    setChoices(m_question, questionChoices(slide));
    setChoices(m_moment, momentChoices(slide));
    setChoices(m_picture, pictureChoices(slide));
    setChoices(m_comparison, comparisonChoices(m_document.slides(), m_document.currentRow(), m_titleAt));
    const bool canRun = scenarioOf(slide) || canRunLive(slide.recording);
    m_live->setEnabled(canRun);
    m_live->setChecked(canRun && options.runsLive);
    m_live->setToolTip(canRun ? tr("Run it again on the lab file, instead of replaying its recording")
                              : tr("This run depends on earlier rows or on manual actions, so it can only be replayed"));
}

void SlideFields::describe(QWidget *field, const QString &label, const QString &tip)
{
    m_labels[field]->setText(label);
    field->setAccessibleName(label);
    field->setToolTip(tip);
    describeField(*field, tip);
}

void SlideFields::retranslate()
{
    describe(m_title, tr("Title"), tr("The class sees this from the start"));
    describe(m_question, tr("Question"), tr("What the class predicts. The options and the right answer come from the run."));
    describe(m_wording, tr("Wording of the question"), tr("Ask the same question in your own words"));
    describe(m_moment, tr("When to ask"), tr("If this moment would show the answer, the question is asked earlier"));
    describe(m_answerTitle, tr("Title of the answer"), tr("This replaces the title when the run has ended"));
    describe(m_conclusion, tr("Conclusion"), tr("This replaces “What happens” when the run has ended"));
    describe(m_picture, tr("Picture"), tr("What the class sees of the run"));
    describe(m_comparison, tr("Compare with"), tr("The answer shows that run beside this one"));
    m_reveal->setText(tr("Show the answer’s texts"));
    m_live->setText(tr("Run it live when presenting"));
    m_optional->setText(tr("Optional slide"));
    m_optional->setToolTip(tr("A presentation can skip the optional slides when time is short"));
    m_warning->setText(tr("Slides show only the first %L1 characters.").arg(maxSlideTextLength));
    showSlide();
}

bool SlideFields::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) { // A text field would take the keys of the document's history.
        const auto *key = static_cast<QKeyEvent *>(event);
        return key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo);
    }
    if (event->type() == QEvent::FocusIn) {
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason)
            Q_EMIT sideWanted(QObjectList{m_answerTitle, m_conclusion, m_picture, m_comparison}.contains(watched));
    }
    return QWidget::eventFilter(watched, event);
}

void SlideFields::changeEvent(QEvent *event)
{
    // Queued, so that the list has translated its titles.
    if (event->type() == QEvent::LanguageChange)
        QMetaObject::invokeMethod(this, &SlideFields::retranslate, Qt::QueuedConnection);
    QWidget::changeEvent(event);
}

} // namespace retrylab

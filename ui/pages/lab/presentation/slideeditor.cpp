#include "pages/lab/presentation/slideeditor.h"

#include "export/lecture/slide.h"
#include "widgets/sentencefield.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

SlideEditor::SlideEditor(QWidget *parent)
    : QWidget(parent), m_name(new QLineEdit), m_answerTitle(new QLineEdit), m_caption(new SentenceField),
      m_conclusion(new SentenceField), m_reveal(new QPushButton), m_warning(new QLabel)
{
    m_name->setObjectName(QStringLiteral("slideName"));
    m_answerTitle->setObjectName(QStringLiteral("answerTitle"));
    m_caption->setObjectName(QStringLiteral("wordsForClass"));
    m_conclusion->setObjectName(QStringLiteral("conclusion"));
    m_reveal->setObjectName(QStringLiteral("showConclusion"));
    m_warning->setObjectName(QStringLiteral("textTooLong"));
    m_warning->setWordWrap(true);
    m_reveal->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    for (QWidget *part : std::initializer_list<QWidget *>{m_name, m_caption, m_answerTitle, m_conclusion, m_reveal, m_warning})
        layout->addWidget(part);
    connect(m_reveal, &QPushButton::clicked, this, [this] {
        m_answerTitle->show();
        m_conclusion->show();
        m_conclusion->setFocus();
        m_reveal->hide();
    });
    const auto reportAs = [this](QString SavedRun::*field) {
        return [this, field](const QString &text) {
            updateWarning();
            Q_EMIT textEdited(field, text);
        };
    };
    connect(m_name, &QLineEdit::textEdited, this, reportAs(&SavedRun::name));
    connect(m_caption, &SentenceField::textEdited, this, reportAs(&SavedRun::words));
    connect(m_answerTitle, &QLineEdit::textEdited, this, reportAs(&SavedRun::answerTitle));
    connect(m_conclusion, &SentenceField::textEdited, this, reportAs(&SavedRun::conclusion));
}

void SlideEditor::setStep(const SavedRun *step, bool isFirst)
{
    const Slide slide = step ? slideOf(*step) : Slide();
    const bool isText = step && step->isText();
    const QString name = !isText                       ? tr("Name")
                         : isFirst && !step->commitCut ? tr("Title of the lecture")
                                                       : tr("Title of the slide");
    const QString caption = isText ? tr("Text of the slide") : tr("Caption for the class");
    m_name->setText(step && (scenarioOf(*step) || !step->name.isEmpty()) ? slide.title : QString());
    m_name->setCursorPosition(0);
    m_name->setPlaceholderText(name);
    m_name->setAccessibleName(name);
    m_name->setToolTip(tr("The class sees this from the start"));
    m_caption->setText(slide.caption);
    m_caption->setPlaceholderText(step ? caption : tr("Select a run to add a caption"));
    m_caption->setAccessibleName(caption);
    m_caption->setToolTip(isText ? tr("Start a line with a hyphen and a space for a bullet")
                                 : tr("This caption appears above the run"));
    m_answerTitle->setText(slide.answerTitle);
    m_answerTitle->setCursorPosition(0);
    m_answerTitle->setPlaceholderText(tr("Title of the answer"));
    m_answerTitle->setAccessibleName(m_answerTitle->placeholderText());
    m_answerTitle->setToolTip(tr("The lesson in a few words. It replaces the name when the run has ended."));
    m_answerTitle->setVisible(!isText);
    m_conclusion->setText(slide.conclusion);
    m_conclusion->setPlaceholderText(tr("Conclusion"));
    m_conclusion->setAccessibleName(tr("Conclusion"));
    m_conclusion->setToolTip(tr("This replaces the caption when the run has ended"));
    m_conclusion->setVisible(!isText);
    m_reveal->setText(tr("Show the conclusion"));
    m_reveal->hide();
    setEnabled(step);
    updateWarning();
}

void SlideEditor::hideConclusion()
{
    if (m_conclusion->isHidden() || (m_conclusion->toPlainText().isEmpty() && m_answerTitle->text().isEmpty()))
        return;
    m_answerTitle->hide();
    m_conclusion->hide();
    m_reveal->show();
}

bool SlideEditor::hidesConclusion() const
{
    return !m_reveal->isHidden();
}

void SlideEditor::focusName()
{
    m_name->setFocus();
}

void SlideEditor::updateWarning()
{
    m_warning->setText(tr("Slides show only the first %L1 characters.").arg(maxSlideTextLength));
    m_warning->setVisible(std::max({m_name->text().size(), m_answerTitle->text().size(), m_caption->toPlainText().size(),
                                    m_conclusion->toPlainText().size()}) > maxSlideTextLength);
}

} // namespace retrylab

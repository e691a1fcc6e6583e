#include "pages/crash/settings/designguide.h"

#include <QButtonGroup>
#include <QEvent>
#include <QGroupBox>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace retrylab {

DesignGuide::DesignGuide(QWidget *parent)
    : QDialog(parent), m_questions(requirementQuestions()), m_advice(new QLabel), m_use(new QPushButton)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("designGuide"));
    auto *layout = new QVBoxLayout(this);
    for (const RequirementQuestion &question : std::as_const(m_questions)) {
        const Part part{new QGroupBox, new QButtonGroup(this), new QPushButton};
        auto *rows = new QVBoxLayout(part.box);
        for (int answer = 0; answer < int(question.answers.size()); ++answer) {
            auto *button = new QRadioButton;
            part.answers->addButton(button, answer);
            rows->addWidget(button);
        }
        part.answers->button(m_requirements.*question.about)->setChecked(true);
        rows->addWidget(part.test);
        const int place = int(m_parts.size());
        connect(part.answers, &QButtonGroup::idToggled, this, [this, place](int answer, bool on) {
            if (on)
                m_requirements.*m_questions[place].about = answer == 1;
            showAdvice();
        });
        connect(part.test, &QPushButton::clicked, this,
                [this, place] { Q_EMIT caseWanted(m_questions[place].answers[std::size_t(answerOf(m_parts[place]))].against); });
        part.test->setObjectName(QStringLiteral("doubt%1").arg(place + 1));
        part.test->setAutoDefault(false);
        layout->addWidget(part.box);
        m_parts.append(part);
    }
    m_advice->setObjectName(QStringLiteral("advice"));
    m_advice->setWordWrap(true);
    m_advice->setTextFormat(Qt::PlainText);
    m_advice->setMinimumHeight(m_advice->fontMetrics().height() * 10); // Fits the longest advice, so the layout does not shift.
    m_advice->setAlignment(Qt::AlignTop);
    m_use->setObjectName(QStringLiteral("useDesign"));
    m_use->setDefault(true);
    connect(m_use, &QPushButton::clicked, this, [this] {
        Q_EMIT designWanted(designFor(m_requirements));
        close();
    });
    layout->addWidget(m_advice);
    layout->addWidget(m_use, 0, Qt::AlignRight);
    retranslate();
}

int DesignGuide::answerOf(const Part &part) const
{
    return std::max(0, part.answers->checkedId());
}

void DesignGuide::showAdvice()
{
    for (qsizetype i = 0; i < m_parts.size(); ++i) {
        const Part &part = m_parts[i];
        part.box->setEnabled(m_questions[i].about != &Requirements::deduplicates || m_requirements.isOutside);
        const QString test = m_questions[i].answers[std::size_t(answerOf(part))].doubt;
        part.test->setText(QStringLiteral("▶ ") + test);
        part.test->setAccessibleName(test);
    }
    const Design &design = designFor(m_requirements);
    m_advice->setText(
        (QStringList{tr("Recommended: %1").arg(design.title()), design.summary()} + cautionsFor(m_requirements)).join(u'\n'));
}

void DesignGuide::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QDialog::changeEvent(event);
}

void DesignGuide::retranslate()
{
    setWindowTitle(tr("Which design should I use?"));
    m_questions = requirementQuestions();
    for (qsizetype i = 0; i < m_parts.size(); ++i) {
        m_parts[i].box->setTitle(m_questions[i].text);
        for (int answer = 0; answer < int(m_questions[i].answers.size()); ++answer)
            m_parts[i].answers->button(answer)->setText(m_questions[i].answers[std::size_t(answer)].text);
        m_parts[i].test->setToolTip(tr("Test this answer with a real run"));
    }
    m_use->setText(tr("Use this design"));
    showAdvice();
}

} // namespace retrylab

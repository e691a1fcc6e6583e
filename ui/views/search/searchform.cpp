#include "views/search/searchform.h"

#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/theme.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace retrylab {

SearchForm::SearchForm(QWidget *parent)
    : FieldForm(parent), m_start(new QPushButton), m_cancel(new QPushButton), m_progress(new QProgressBar),
      m_coverage(new QLabel), m_note(new QLabel)
{
}

void SearchForm::addSearch(const char *startName, const char *cancelName, const char *coverageName, int coverageLines)
{
    m_start->setObjectName(QString::fromLatin1(startName));
    m_start->setProperty(kPrimaryProperty, true);
    m_cancel->setObjectName(QString::fromLatin1(cancelName));
    m_coverage->setObjectName(QString::fromLatin1(coverageName));
    m_note->setObjectName(QStringLiteral("note"));
    m_coverageLines = coverageLines;
    connect(m_start, &QPushButton::clicked, this, &SearchForm::startRequested);
    connect(m_cancel, &QPushButton::clicked, this, &SearchForm::cancelRequested);
    QFont bold = m_start->font();
    bold.setBold(true); // What the page is for.
    m_start->setFont(bold);
    m_form->addRow(m_start);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(8);
    QSizePolicy keepsItsPlace = m_progress->sizePolicy();
    keepsItsPlace.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(keepsItsPlace);
    auto *progress = new QHBoxLayout;
    progress->setSpacing(8);
    progress->addWidget(m_progress, 1);
    progress->addWidget(m_cancel);
    m_form->addRow(progress);
    for (QLabel *label : {m_coverage, m_note}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        m_form->addRow(label);
    }
}

void SearchForm::setWorking(bool working, bool canStart)
{
    QPushButton *usable = working ? m_cancel : m_start, *other = working ? m_start : m_cancel;
    usable->setEnabled(working || canStart);
    if (other->hasFocus()) // A button that is disabled would hand it to who knows whom.
        usable->setFocus();
    other->setEnabled(false);
    m_progress->setVisible(working);
    m_progress->setRange(0, 0); // Busy, until it is known how much there is.
}

void SearchForm::tellCoverage(const QString &text, bool isNews)
{
    m_coverage->setText(text);
    speak(*m_coverage, isNews ? text : QString());
}

void SearchForm::retranslate()
{
    m_cancel->setText(tr("Cancel"));
    m_cancel->setToolTip(tr("Stop and show the results so far"));
    m_progress->setAccessibleName(tr("Progress"));
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_note->setPalette(dim);
    m_coverage->setMinimumHeight(m_coverageLines * m_coverage->fontMetrics().lineSpacing());
}

} // namespace retrylab

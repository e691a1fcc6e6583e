#include "pages/lecture/runchangebar.h"

#include "export/lecture/slide.h"
#include "pages/lab/labview.h"
#include "pages/lecture/document/lecturedocument.h"
#include "widgets/elidedlabel.h"

#include <QPushButton>

namespace retrylab {

RunChangeBar::RunChangeBar(LectureDocument &document, LabView &lab)
    : m_document(document), m_lab(lab), m_text(new ElidedLabel), m_replace(new QPushButton), m_cancel(new QPushButton)
{
    m_replace->setObjectName(QStringLiteral("replaceSlideRun"));
    m_cancel->setObjectName(QStringLiteral("keepSlideRun"));
    row().addWidget(m_text, 1);
    row().addWidget(m_replace);
    row().addWidget(m_cancel);
    lab.addBar(this);
    connect(m_replace, &QPushButton::clicked, this, [this] {
        m_document.replace(m_row, withRunOf(m_document.slides().at(m_row), *m_lab.asSlide()));
        finish(true);
    });
    connect(m_cancel, &QPushButton::clicked, this, [this] { finish(false); });
    connect(&document, &LectureDocument::changed, this, [this] {
        const QList<SavedRun> &slides = m_document.slides();
        if (m_row < 0 || m_row >= slides.size() || !slides[m_row].recording.events.isSharedWith(m_events))
            hide();
    });
    connect(&lab.playback(), &PlaybackModel::momentChanged, this, &RunChangeBar::refresh);
    connect(&lab.settings(), &ExperimentModel::edited, this, &RunChangeBar::refresh);
    connect(&lab, &LabView::subjectChanged, this, &RunChangeBar::refresh);
}

void RunChangeBar::begin()
{
    m_row = m_document.currentRow();
    m_events = m_document.current()->recording.events;
    show();
    m_lab.showSavedRun(*m_document.current());
}

void RunChangeBar::finish(bool isReplaced)
{
    hide();
    m_lab.restoreOwnSettings();
    m_document.select(m_row);
    Q_EMIT finished(isReplaced);
}

/// With changed settings that have not been run, the Lab still shows the earlier run.
void RunChangeBar::refresh()
{
    if (isHidden())
        return;
    m_replace->setEnabled(m_lab.hasFinishedRun() && !m_lab.hasUntriedSettings());
    m_text->setText(tr("Slide %1: change the settings and click Run.").arg(m_row + 1));
    m_replace->setText(tr("Use this run for the slide"));
    m_cancel->setText(tr("Cancel"));
}

void RunChangeBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    LabBar::changeEvent(event);
}

} // namespace retrylab

#include "window/pageslide.h"

#include "pages/lecture/presenting/presentation.h"
#include "widgets/card.h"

#include <QAction>
#include <QApplication>

namespace retrylab {

PageSlide::PageSlide(PageView &page, LabView &lab, Presentation &presentation, QWidget &host)
    : m_page(page), m_lab(lab.parts()), m_presentation(presentation), m_settings(page.makeSlideSettings())
{
    if (m_lab.settings.isBorrowed())
        m_earlierLoan.emplace(m_lab.settings.current(), m_lab.settings.origin());
    connect(&m_lab.settings, &ExperimentModel::originChanged, this, [this] { m_hasLentSettings = true; });

    m_settings->setObjectName(QStringLiteral("pageSlideSettings"));
    m_settings->setContentsMargins(kPageMargin, kPageSpacing, kPageMargin, kPageSpacing);
    m_settings->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_settings->hide();
    host.layout()->addWidget(m_settings.get());
    QAction *whatIf = m_lab.toggles.action(PanelToggles::WhatIf);
    whatIf->setChecked(false);
    whatIf->setEnabled(false); // It would run the Lab's settings on the lab file.
    auto *toggle = new QAction(this);
    toggle->setShortcut(whatIf->shortcut());
    toggle->setAutoRepeat(false);
    host.addAction(toggle);
    connect(toggle, &QAction::triggered, this, &PageSlide::toggleSettings);

    connect(&page, &PageView::presentedSlideChanged, this, &PageSlide::showSlide);
    showSlide();
}

PageSlide::~PageSlide()
{
    m_lab.toggles.action(PanelToggles::WhatIf)->setEnabled(true);
    if (m_hasLentSettings)
        m_lab.settings.giveBack();
    if (m_hasLentSettings && m_earlierLoan)
        m_lab.settings.borrow(m_earlierLoan->first, [origin = m_earlierLoan->second] { return origin; });
    m_presentation.pause();
    m_lab.playback.showLive();
}

void PageSlide::showSlide()
{
    QWidget *focus = QApplication::focusWidget();
    m_presentation.start({m_page.presentedSlide().value_or(SavedRun())}, 0);
    if (m_settings->isAncestorOf(focus)) // The slide's question must not interrupt typing.
        focus->setFocus();
}

void PageSlide::toggleSettings()
{
    m_settings->window()->setFocus();
    m_settings->setVisible(m_settings->isHidden());
}

} // namespace retrylab

#pragma once

#include "guarantees/guarantee.h"
#include "pages/designs/designshelf.h"
#include "views/search/searchsession.h"
#include "widgets/settingsrow.h"

class QCheckBox;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace retrylab {

class PlainCombo;

/// The settings of a deeper search: the design, the search mode and its parameters.
class BreakForm final : public SettingsRow
{
    Q_OBJECT
public:
    explicit BreakForm(DesignShelf &shelf);

    Way way() const;
    SearchQuestion question(Way way) const;
    /// Copies the lab settings that have changed since the last call.
    void follow(const Experiment &lab);

Q_SIGNALS:
    /// The search mode or one of its parameters has changed.
    void changed();
    void ownProgramRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    QSpinBox *addNumber(const char *name, limits::Range range, int value);
    void showFields();
    void retranslate();

    DesignShelf &m_shelf;
    PlainCombo *m_design, *m_way, *m_journal;
    QSpinBox *m_workers, *m_clients, *m_kills, *m_seed;
    QCheckBox *m_withKills, *m_byItself, *m_withMessages, *m_recognises;
    QToolButton *m_more;
    QPushButton *m_ownProgram;
    Experiment m_lab; ///< The lab settings at the last follow().
};

} // namespace retrylab

#pragma once

#include "pages/break/designform.h"
#include "views/search/searchsession.h"

class QRadioButton;

namespace retrylab {

class CoverageList;

/// The left column of "Break a design": the design, the search mode, the progress and the coverage.
class BreakForm final : public DesignForm
{
    Q_OBJECT
public:
    explicit BreakForm(DesignShelf &shelf, QWidget *parent = nullptr);

    Way way() const;
    SearchQuestion question(Way way) const;
    /// Copies the lab settings that have changed since the last call.
    void follow(const Experiment &lab);
    void showState(const SearchSession &search);

Q_SIGNALS:
    /// The search mode or one of its parameters has changed.
    void changed();
    void ownProgramRequested();

private:
    QSpinBox *addNumber(const char *name, limits::Range range, int value);
    void showFields();
    void showChecklist(const SearchSession &search);
    QString coverage(const SearchSession &search) const;
    void retranslate() override;

    QList<QRadioButton *> m_ways; ///< Indexed by search mode.
    QSpinBox *m_workers;
    QCheckBox *m_withKills, *m_byItself, *m_withMessages;
    QSpinBox *m_clients, *m_kills, *m_seed;
    PlainCombo *m_journal;
    QCheckBox *m_recognises;
    QPushButton *m_ownProgram;
    CoverageList *m_checklist;
    Experiment m_lab; ///< The lab settings at the last follow().
};

} // namespace retrylab

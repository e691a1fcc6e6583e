#pragma once

#include "narration/innerkillpoints.h"
#include "widgets/fieldform.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QSpinBox;
class QToolButton;

namespace retrylab {

class PlainCombo;
class RequiredLine;

/// The settings of an experiment that are not in the SetupColumn.
class ExperimentPanel : public FieldForm
{
    Q_OBJECT
public:
    explicit ExperimentPanel(QWidget *parent = nullptr);

    Experiment experiment() const { return m_experiment; }
    /// Emits nothing.
    void setExperiment(const Experiment &experiment);
    /// The user's designs, offered beside the built-in ones. Where one of them is chosen and has changed since, it is that
    /// of now. Emits nothing.
    void setOwnDesigns(const QList<Design> &own);
    /// The kill points inside the steps of the design. Emits nothing.
    void setFileOperations(const QList<InnerKillPoint> &points);
    bool isValid() const { return problem().isEmpty(); }
    /// What must be mended before a run, in one sentence; empty if nothing.
    QString problem() const;

Q_SIGNALS:
    /// Once for each change by the user.
    void changed(const retrylab::Experiment &experiment);

private:
    PlainCombo *addCombo(const char *name);
    QSpinBox *addNumber(const char *name, limits::Range range, int step);
    void addText(QLineEdit *line, const char *name);
    void showOutsideFields();
    void showClientFields();
    QCheckBox *addCheck(const char *name);
    void retranslate() override;
    void fillKillPoints();
    void showWholeChoices();
    int placeOf(const Design &design) const { return int(m_designs.indexOf(design)); } ///< -1: it is not offered.
    void markProblems();
    void userChanged();
    void unfold(bool open);
    bool isAnyOfMoreInUse() const;

    PlainCombo *m_journal, *m_kill, *m_retryDesign;
    QSpinBox  *m_trafficRequests, *m_cutAfter;
    QSpinBox *m_tries, *m_timeout, *m_backoff, *m_lockWait;
    QToolButton *m_more; ///< Unfolds what follows.
    QSpinBox *m_requestsEach, *m_firstDelay, *m_jitter, *m_seed;
    RequiredLine *m_scope, *m_rid;
    QLineEdit *m_payload;
    PlainCombo *m_service; ///< Only with designs that reach the services outside.
    PlainCombo *m_retryAs;
    QSpinBox *m_relays; ///< Only with an outbox.
    QLineEdit *m_keep, *m_retryAfter; ///< Periods; empty: for ever, and the usual back-off.
    QCheckBox *m_recognises, *m_empty;
    QWidget *m_requestLine;
    QLabel *m_problem;
    Experiment m_experiment;
    QList<InnerKillPoint> m_fileOperations;
    QList<Design> m_designs = builtInDesigns(); ///< As the lists offer them.
    bool m_filling = true; ///< What changes is not by the user: until the fields have their first values, too.
};

} // namespace retrylab

#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QLabel;
class QMenu;
class QToolButton;

namespace retrylab {

class ClientsButton;
class PlainCombo;
class Scenario;
class ScenarioMenu;

/// The settings that are always visible: the scenario, the design, the kind of failure, SQLite's settings and the
/// clients. A button shows the rest and counts those that are changed, and a second line names any other fault.
class ChoiceBar : public QWidget
{
    Q_OBJECT
public:
    explicit ChoiceBar(QWidget *parent = nullptr);

    /// Emits no signals.
    void setExperiment(const Experiment &experiment);
    void setOwnDesigns(const QList<Design> &own);
    /// The scenario on which the settings are based, or null.
    void setScenario(const Scenario *scenario, bool isModified);
    /// Names the origin of borrowed settings. Empty if they are the user's own.
    void setBorrowedFrom(const QString &place, bool wereBorrowedBefore);
    /// Keeps the room for that notice, so that nothing below moves when it appears.
    void reserveNoticeRow(bool reserves);
    /// The journal mode matters only for what reaches the disk.
    void setJournalShown(bool shown);
    void setMoreShown(bool shown);
    bool isMoreShown() const;
    /// A presentation has no scenarios and no other settings, except whether the email service deduplicates.
    void setPresenting(bool presenting);
    /// Otherwise the wrapped line of faults would make the page's preferred height its minimum.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void scenarioPicked(const retrylab::Scenario &scenario);
    void chapterWanted();
    void designPicked(const retrylab::Design &design);
    void adviceWanted();
    /// The user has changed another setting.
    void edited(const std::function<void(retrylab::Experiment &)> &change);
    /// Follows edited() if the user has chosen a synchronous level.
    void levelPicked();
    void moreToggled();
    void ownSettingsWanted();
    /// The button beside the notice about borrowed settings was clicked.
    void returnWanted();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void retranslate();
    void fillMenu();
    void showChoices();
    void showHiddenSettings();
    void fitOtherFaults();
    void showOrigin();
    void updateVisibility();

    QLabel *m_designTitle, *m_clientsTitle, *m_failureTitle, *m_synchronousTitle, *m_journalTitle, *m_otherFaults, *m_borrowed;
    QToolButton *m_scenarioButton, *m_design, *m_reset, *m_more, *m_giveBack;
    QMenu *m_menu;
    ScenarioMenu *m_scenarioMenu;
    ClientsButton *m_clients;
    PlainCombo *m_failure, *m_synchronous, *m_journal;
    QCheckBox *m_deduplicates;
    Experiment m_experiment;
    QList<Design> m_own;
    QString m_place;
    const Scenario *m_scenario = nullptr;
    bool m_isModified = false; ///< The settings differ from those of m_scenario.
    bool m_wereBorrowedBefore = false;
    bool m_showsJournal = false;
    bool m_presenting = false;
};

} // namespace retrylab

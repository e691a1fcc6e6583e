#pragma once

#include "experiment/experiment.h"

#include <QWidget>

#include <array>

class QLabel;
class QMenu;
class QSpinBox;
class QToolButton;

namespace retrylab {

class ElidedButton;
class PlainCombo;

/// The settings that are always visible: the design, the number of clients and the synchronous level. A button shows the rest.
class ChoiceBar : public QWidget
{
    Q_OBJECT
public:
    explicit ChoiceBar(QWidget *parent = nullptr);

    /// Emits no signals.
    void setExperiment(const Experiment &experiment);
    void setOwnDesigns(const QList<Design> &own);
    /// Names the origin of borrowed settings. Empty if they are the user's own.
    void setBorrowedFrom(const QString &place);
    /// Set if the settings came from a test in the design guide. The return button then reopens the guide.
    void setLeadsToAdvice(bool leads);
    bool leadsToAdvice() const { return m_leadsToAdvice; }
    void setMoreShown(bool shown);
    bool isMoreShown() const;
    /// A presentation shows only the designs.
    void setPresenting(bool presenting);

Q_SIGNALS:
    void designPicked(const retrylab::Design &design);
    void adviceWanted();
    void clientsPicked(int clients);
    void synchronousPicked(retrylab::Synchronous synchronous);
    void moreToggled(bool shown);
    void ownSettingsWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void fillMenu();
    void showDesign();

    QLabel *m_designTitle, *m_clientsTitle, *m_synchronousTitle, *m_borrowed;
    std::array<ElidedButton *, 3> m_large;
    ElidedButton *m_others;
    QToolButton *m_more, *m_giveBack;
    QMenu *m_menu;
    QSpinBox *m_clients;
    PlainCombo *m_synchronous;
    Experiment m_experiment;
    QList<Design> m_own;
    QString m_place;
    bool m_leadsToAdvice = false;
    bool m_presenting = false;
    bool m_filling = false;
};

} // namespace retrylab

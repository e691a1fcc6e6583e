#pragma once

#include <QWidget>

class QToolButton;

namespace retrylab {

class ScenarioMenu;

/// The lab page's buttons beside the window's tabs.
class LabTools : public QWidget
{
    Q_OBJECT

public:
    explicit LabTools(QWidget *parent);

    ScenarioMenu &examples() const { return *m_menu; }
    /// A presentation offers only the examples.
    void setPresenting(bool presenting);
    void setCanAdd(bool canAdd);

Q_SIGNALS:
    void addWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    ScenarioMenu *m_menu;
    QToolButton *m_examples, *m_add;
};

} // namespace retrylab

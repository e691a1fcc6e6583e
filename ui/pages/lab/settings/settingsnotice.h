#pragma once

#include <QWidget>

class QLabel;
class QToolButton;

namespace retrylab {

class ExperimentModel;

/// Names what the visible controls do not show: faults that are set elsewhere, and where temporary settings came from.
class SettingsNotice : public QWidget
{
    Q_OBJECT

public:
    /// The model must outlive it.
    explicit SettingsNotice(ExperimentModel &settings);

    /// An audience, and an unchanged example with its caption, need not be told the origin of the settings.
    void setOriginShown(bool shown);

    /// Otherwise the wrapped texts would make the page's preferred height its minimum.
    bool hasHeightForWidth() const override { return false; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool event(QEvent *event) override;

private:
    void refresh();

    ExperimentModel &m_settings;
    QLabel *m_faults, *m_origin;
    QToolButton *m_dropSchedule, *m_restore;
    bool m_showsOrigin = true;
};

} // namespace retrylab

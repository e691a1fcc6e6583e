#pragma once

#include "storage/labfile/settings.h"

#include <QWidget>

namespace retrylab {

class SegmentedControl;

/// The choice of a journal mode and a synchronous level.
class FileSettingsField : public QWidget
{
    Q_OBJECT
public:
    explicit FileSettingsField(Qt::Orientation orientation);

    /// Emits nothing.
    void setSettings(const FileSettings &settings);
    /// Whether TRUNCATE and PERSIST are offered too.
    void setOffersAllModes(bool offers);

Q_SIGNALS:
    void picked(const retrylab::FileSettings &settings);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    SegmentedControl *m_journal, *m_level;
};

} // namespace retrylab

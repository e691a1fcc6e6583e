#pragma once

#include "narration/retentionresult.h"

#include <QWidget>

#include <array>
#include <optional>

class QLabel;
class QLineEdit;

namespace retrylab {

class SegmentedControl;

/// The left column of the Retention page: the settings as fields, and what the experiment does.
class RetentionColumn : public QWidget
{
    Q_OBJECT
public:
    /// As a row, for a slide, it has no note.
    explicit RetentionColumn(Qt::Orientation orientation);

    /// Nothing while a field has invalidText().
    std::optional<RetentionSettings> settings() const;
    /// The first text that is not a duration.
    std::optional<QString> invalidText() const;
    /// Emits nothing, and leaves a field alone if its text already has the value.
    void setSettings(const RetentionSettings &settings);

Q_SIGNALS:
    void edited();

protected:
    void changeEvent(QEvent *event) override;

private:
    enum Field { RetryField, WindowField, KeepField, FieldCount };

    qint64 secondsIn(Field field) const;
    void retranslate();

    std::array<QLabel *, FieldCount> m_titles{};
    std::array<QLineEdit *, FieldCount> m_fields{};
    QLabel *m_policyTitle, *m_note;
    SegmentedControl *m_policy;
};

} // namespace retrylab

#pragma once

#include "export/runfile/runfile.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;

namespace retrylab {

/// Edits the question of a lecture's step, its moment and the panels. The choices and the answer come from the recorded run.
class SlideOptionsDialog : public QDialog
{
    Q_OBJECT
public:
    SlideOptionsDialog(SavedRun step, QWidget *parent);

    /// The step with the dialog's values.
    SavedRun step() const;

private:
    void fillLists(const SlideOptions &options);
    void updatePreview();

    SavedRun m_step;
    QComboBox *m_question, *m_askedAt;
    QLineEdit *m_wording;
    QLabel *m_preview;
    QCheckBox *m_timeline, *m_tables, *m_storage, *m_live, *m_optional;
};

} // namespace retrylab

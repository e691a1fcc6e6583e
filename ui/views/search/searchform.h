#pragma once

#include "widgets/fieldform.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace retrylab {

/// The fields of a page that tries all cases of something: what to try, a button that starts it and one that cancels,
/// how far it has come, and how much was tried.
class SearchForm : public FieldForm
{
    Q_OBJECT
public:
    QPushButton *startButton() const { return m_start; }

Q_SIGNALS:
    /// By the user.
    void startRequested();
    void cancelRequested();

protected:
    explicit SearchForm(QWidget *parent);

    /// Adds the buttons and what belongs to them below the fields. coverageLines: room for any coverage, so that what
    /// is below it stays where it is.
    void addSearch(const char *startName, const char *cancelName, const char *coverageName, int coverageLines);
    void setWorking(bool working, bool canStart);
    /// isNews: what was found in the end, or why nothing can be tried. It is spoken.
    void tellCoverage(const QString &text, bool isNews);
    void retranslate() override;

    QPushButton *m_start, *m_cancel;
    QProgressBar *m_progress;
    QLabel *m_coverage, *m_note;

private:
    int m_coverageLines = 0;
};

} // namespace retrylab

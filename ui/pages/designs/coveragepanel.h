#pragma once

#include "views/search/searchsession.h"

#include <QWidget>

class QLabel;
class QProgressBar;

namespace retrylab {

class CoverageList;

/// The progress of a search, and what it has tested.
class CoveragePanel : public QWidget
{
    Q_OBJECT
public:
    CoveragePanel();
    /// `problem` is why the design cannot be tested. Uses the current language.
    void showState(const SearchSession &search, Way way, const std::optional<Error> &problem);

private:
    static QString coverage(const SearchSession &search, Way way);

    QProgressBar *m_progress;
    CoverageList *m_checklist;
    QLabel *m_coverage;
    QLabel *m_title;
};

} // namespace retrylab

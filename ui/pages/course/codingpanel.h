#pragma once

#include "course/progress/programwarning.h"
#include "support/base/error.h"

#include <QWidget>

namespace retrylab {

class CodingPage;
class ProgressStore;

/// Connects the coding page to the course: it names stages by their course IDs, and records each test in the progress.
class CodingPanel : public QWidget
{
    Q_OBJECT
public:
    /// The store must outlive the panel's last test.
    explicit CodingPanel(ProgressStore &store, QWidget *parent = nullptr);

    void showStage(const QString &id);
    void showOwnProgram();
    /// Shows the stages passed, after the progress has changed elsewhere.
    void showProgress();
    /// Starts or cancels a test.
    void test();
    bool isTesting() const;
    void step();

Q_SIGNALS:
    void courseRequested();
    void stageRequested(const QString &id);
    /// Asks for the course item after this stage.
    void nextRequested(const QString &id);
    void progressChanged();
    void testingChanged();
    void failed(const retrylab::Error &error);

private:
    void recordTest(const QString &assignment, const QString &code, const QStringList &stages, const StageWarnings &warnings);

    ProgressStore &m_store;
    CodingPage *m_page;
};

} // namespace retrylab

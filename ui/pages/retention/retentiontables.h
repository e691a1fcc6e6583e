#pragma once

#include "model/history/event.h"

#include <QWidget>

#include <array>

class QLabel;

namespace retrylab {

/// The tables of a retention experiment at three times: after the first attempt, just before the retry, and at the end.
class RetentionTables : public QWidget
{
    Q_OBJECT
public:
    explicit RetentionTables(QWidget *parent = nullptr);

    /// The run must have ended. Call it again after a change of language.
    void setRun(const Recording &run);
    /// Before a run, each table asks what it will contain.
    void showQuestions(qint64 retryAfterSeconds);

private:
    class Table;
    struct Stage
    {
        QLabel *title = nullptr;
        Table *jobs = nullptr, *requests = nullptr;

        void setTitle(const QString &text) const;
    };
    std::array<Stage, 3> m_stages;
};

} // namespace retrylab

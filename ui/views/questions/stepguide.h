#pragma once

#include "model/experiment/experiment.h"

#include <QTextEdit>

namespace retrylab {

/// The schema of an experiment, and each step of its server with the SQL that it executes.
class StepGuide : public QTextEdit
{
    Q_OBJECT
public:
    StepGuide();

    /// Uses the current language, font and palette.
    void setExperiment(const Experiment &experiment);
    /// A warning in HTML if the design's requests table has no primary key; otherwise empty.
    static QString missingKeyNote(const Design &design, const QPalette &palette);

private:
    QString sqlHtml(const QStringList &statements) const;
    QString schemaHtml(const Experiment &experiment) const;
    QString stepsHtml(const QString &title, const Experiment &experiment, const Design &design, const QList<Step> &steps) const;

    QString m_html;
};

} // namespace retrylab

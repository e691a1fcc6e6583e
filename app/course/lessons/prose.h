#pragma once

#include "support/base/error.h"

#include <QMap>
#include <QStringList>

namespace retrylab {

/// The text of a lesson in one language. Markdown with {run.moment.fact} in the place of every result.
struct Prose
{
    struct ForMistake
    {
        QString text;
        QString ask; ///< A small question more, and its answer; both empty: none.
        QString reply;
    };
    struct ForQuestion
    {
        QString text;
        QStringList hints;
        QString answer; ///< Shown after the run; the model answer where the question wants free text.
        QMap<QString, ForMistake> mistakes; ///< By the wrong answer.
    };
    QString title;
    QString before;
    QMap<QString, ForQuestion> questions; ///< By the question's id.
    QString after;

    /// The headings are "# Title", "## question ID", in it "### hint", "### answer" and "### mistake VALUE", in this
    /// "#### A small question more", and "## after". file is named in errors.
    static Result<Prose> fromText(const QString &text, const QString &file);
    /// Every part that has placeholders in it.
    QStringList parts() const;
};

} // namespace retrylab

#pragma once

#include <QStringList>

class QWidget;

namespace retrylab {

/// The text of a table on screen, including the rows that are scrolled out of view.
struct PartText
{
    QList<QStringList> rows = {}; ///< Empty for a diagram.
    bool hasHeader = false;
    QString note = {}; ///< What the rows alone would misrepresent.

    /// See shownpart.h.
    static PartText of(QWidget &part);
    QString tabSeparated() const;
    QString html() const;
    /// LibreOffice Impress makes a table only from this format.
    QByteArray rtf() const;
};

} // namespace retrylab

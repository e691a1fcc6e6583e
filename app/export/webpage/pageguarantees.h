#pragma once

#include "guarantees/guarantee.h"

namespace retrylab {

/// A cell of the table of guarantees on a web page.
struct PageCell
{
    QString text; ///< May have two lines.
    QString cssClass = {};
};

/// The header, then one row for each design. The first cell of each row is its title.
QList<QList<PageCell>> pageCellsOf(const GuaranteeTable &table);

} // namespace retrylab

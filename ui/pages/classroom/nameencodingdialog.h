#pragma once

#include "classroom/results/nameencoding.h"

#include <QDialog>

namespace retrylab {

/// Asks for the encoding of a download's file names, and shows the first names in each. Closing the dialog deletes it.
class NameEncodingDialog : public QDialog
{
    Q_OBJECT
public:
    NameEncodingDialog(const UndecodedNames &names, QWidget *parent);

Q_SIGNALS:
    void chosen(retrylab::NameEncoding encoding);
};

} // namespace retrylab

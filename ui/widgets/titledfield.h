#pragma once

#include <QBoxLayout>

namespace retrylab {

/// Adds a field below its title to a row or a column of fields.
inline void addTitledField(QBoxLayout &fields, QWidget *title, QWidget *field)
{
    auto *pair = new QVBoxLayout;
    pair->setSpacing(3);
    pair->addWidget(title);
    pair->addWidget(field);
    fields.addLayout(pair);
}

} // namespace retrylab

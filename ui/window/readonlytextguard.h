#pragma once

#include <QObject>

namespace retrylab {

/// Keeps input methods out of every read-only text view. Qt 6.4 lets them type there, if the text can be selected.
class ReadOnlyTextGuard : public QObject
{
public:
    explicit ReadOnlyTextGuard(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace retrylab

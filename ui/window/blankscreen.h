#pragma once

#include <QWidget>

namespace retrylab {

/// Covers a window in black until the next key or click, which does nothing else. It deletes itself.
class BlankScreen : public QWidget
{
    Q_OBJECT
public:
    explicit BlankScreen(QWidget &window);

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace retrylab

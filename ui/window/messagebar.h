#pragma once

#include "base/error.h"
#include "widgets/banner.h"
#include <optional>

class QLabel;
class QToolButton;

namespace retrylab {

/// Tells errors and hints above the panels without stopping anyone; keeps the last one until it is closed or the next thing
/// is done.
class MessageBar : public Banner
{
    Q_OBJECT
public:
    explicit MessageBar(QWidget *parent = nullptr);

    void show(const Error &error);
    /// Nothing went wrong: something is to be done first. In the present language; it goes when that changes.
    void hint(const QString &text);
    void clear();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void retranslate();
    void appear();

    std::optional<Error> m_error;
    QString m_hint;
    QLabel *m_text;
    QToolButton *m_close;
};

} // namespace retrylab

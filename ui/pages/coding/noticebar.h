#pragma once

#include "widgets/banner.h"

#include <functional>

class QLabel;
class QPushButton;

namespace retrylab {

/// A message with one action. It is hidden while there is none.
class NoticeBar : public Banner
{
    Q_OBJECT
public:
    NoticeBar();

    struct Notice
    {
        QString text;
        bool isError = false;
        QString actionText = {};
        std::function<void()> action = {};
    };
    void showNotice(const Notice &notice);

private:
    QLabel *m_text;
    QPushButton *m_action, *m_close;
    Notice m_notice;
};

} // namespace retrylab

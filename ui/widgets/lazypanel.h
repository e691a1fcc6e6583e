#pragma once

#include <QVBoxLayout>
#include <QWidget>

namespace retrylab {

/// A hidden placeholder that creates its panel when it is first opened.
template<typename Panel>
class LazyPanel : public QWidget
{
public:
    LazyPanel() { hide(); }

    void setOpen(bool open)
    {
        if (open && !m_panel) {
            m_panel = new Panel;
            auto *layout = new QVBoxLayout(this);
            layout->setContentsMargins(0, 0, 0, 0);
            layout->addWidget(m_panel);
        }
        setVisible(open);
    }
    /// Null while it is closed, because a closed panel needs no updates.
    Panel *openPanel() const { return isHidden() ? nullptr : m_panel; }
    /// Otherwise a scroll area would scroll before it shrinks the panel.
    bool hasHeightForWidth() const override { return false; }

private:
    Panel *m_panel = nullptr;
};

} // namespace retrylab

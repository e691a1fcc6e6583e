#include "widgets/actions.h"

#include <QAction>
#include <QWidget>

namespace retrylab {

QString shortcutsText(const QAction &action)
{
    QStringList keys;
    for (const QKeySequence &sequence : action.shortcuts())
        keys << sequence.toString(QKeySequence::NativeText);
    return keys.join(QStringLiteral(", "));
}

Actions::Actions(QWidget *window, Translate tr) : m_window(window), m_tr(tr) {}

QAction *Actions::add(const QKeySequence &key, const char *name, const char *tip, const std::function<void()> &act)
{
    auto *action = new QAction(m_window);
    action->setShortcut(key);
    QObject::connect(action, &QAction::triggered, m_window, [act] { act(); });
    m_texts.append({action, name, tip ? tip : name});
    write(m_texts.constLast());
    return action;
}

void Actions::reword(const QAction *action, const char *name, const char *tip)
{
    for (Texts &texts : m_texts) {
        if (texts.action == action) {
            texts.name = name;
            texts.tip = tip;
            write(texts);
        }
    }
}

void Actions::retranslate() const
{
    for (const Texts &texts : m_texts)
        write(texts);
}

void Actions::write(const Texts &texts) const
{
    const QString tip = m_tr(texts.tip, nullptr, -1);
    const QString key = shortcutsText(*texts.action);
    texts.action->setWhatsThis(tip);
    texts.action->setText(m_tr(texts.name, nullptr, -1));
    texts.action->setToolTip(key.isEmpty() ? tip : QStringLiteral("%1 (%2)").arg(tip, key));
}

} // namespace retrylab

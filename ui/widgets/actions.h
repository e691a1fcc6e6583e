#pragma once

#include <QKeySequence>
#include <QList>
#include <QString>

#include <functional>

class QAction;
class QWidget;

namespace retrylab {

/// All the shortcuts of an action, such as "F5, Ctrl+R".
QString shortcutsText(const QAction &action);

/// The actions of one part of the window, each made by one line. They belong to the window, where the Help looks for
/// them, and keep their texts in the language of the moment.
class Actions
{
public:
    /// tr() of the class in which the texts stand, marked by QT_TR_NOOP.
    using Translate = QString (*)(const char *text, const char *comment, int n);

    Actions(QWidget *window, Translate tr);

    /// Without a tip, the name is the tip.
    QAction *add(const QKeySequence &key, const char *name, const char *tip, const std::function<void()> &act);
    /// For an action that does another thing now.
    void reword(const QAction *action, const char *name, const char *tip);
    void retranslate() const;

private:
    struct Texts
    {
        QAction *action;
        const char *name;
        const char *tip;
    };
    void write(const Texts &texts) const;

    QWidget *m_window;
    Translate m_tr;
    QList<Texts> m_texts;
};

} // namespace retrylab

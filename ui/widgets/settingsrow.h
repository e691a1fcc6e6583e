#pragma once

#include <QWidget>

class QLabel;

namespace retrylab {

/// The row of settings below a page's result. It wraps if the page is too narrow for it.
class SettingsRow : public QWidget
{
public:
    /// The field's own visibility also decides that of its label.
    template<typename Field>
    Field *add(Field *field, const char *name)
    {
        addField(field, name);
        return field;
    }
    /// A button shows the text itself. Any other field gets a label, unless `showsLabel` is false.
    void setText(QWidget *field, const QString &text, const QString &tip, bool showsLabel = true);

protected:
    bool event(QEvent *event) override;

private:
    void addField(QWidget *field, const char *name);
    void arrange();

    QList<QLabel *> m_labels; ///< The fields are their buddies.
};

} // namespace retrylab

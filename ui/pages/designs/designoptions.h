#pragma once

#include "pages/designs/designshelf.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QSpinBox;

namespace retrylab {

class FieldColumn;
class LinkButton;

/// What the shelf's current design has besides its steps. An option appears only with the steps that use it.
class DesignOptions : public QWidget
{
    Q_OBJECT

public:
    /// The shelf must outlive it. `column` is the one in which it scrolls.
    DesignOptions(DesignShelf &shelf, FieldColumn &column);

    /// Shown below the primary key.
    void setKeyNote(const QString &note);

protected:
    void changeEvent(QEvent *event) override;

private:
    struct Number
    {
        QLabel *title;
        QSpinBox *box;
    };

    QCheckBox *addCheck(const char *name, void (*set)(Design &design, bool on));
    Number addNumber(const char *name, int most, DesignShelf::Change what, void (*set)(Design &design, int value));
    void showDesign();
    void retranslate();

    DesignShelf &m_shelf;
    QCheckBox *m_key = nullptr, *m_marksFirst = nullptr, *m_anyPayload = nullptr, *m_asJson = nullptr;
    Number m_lease{}, m_oldest{};
    QLabel *m_keyNote;
    LinkButton *m_more;
};

} // namespace retrylab

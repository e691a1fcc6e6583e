#pragma once

#include "pages/designs/designshelf.h"
#include "widgets/fieldform.h"

class QCheckBox;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace retrylab {

/// The title, the options and the file of the design that is being edited.
class DesignForm : public FieldForm
{
    Q_OBJECT
public:
    /// The shelf must outlive the form.
    explicit DesignForm(DesignShelf &shelf);

    void openFile(const QString &path);
    void saveFile(const QString &path);

Q_SIGNALS:
    void failed(const retrylab::Error &error);

private:
    void retranslate() override;
    QCheckBox *addChoice(const char *name, void (*set)(Design &design, bool on));
    QSpinBox *addNumber(const char *name, int most, DesignShelf::Change what, void (*set)(Design &design, int value));
    void showCurrent();
    void rename();
    void chooseFile(bool open);

    DesignShelf &m_shelf;
    QLineEdit *m_title;
    QCheckBox *m_key, *m_asJson, *m_anyPayload, *m_marksFirst;
    QSpinBox *m_lease, *m_oldest;
    QWidget *m_files;
    QPushButton *m_open, *m_save, *m_remove;
};

} // namespace retrylab

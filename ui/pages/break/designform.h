#pragma once

#include "pages/break/designshelf.h"
#include "views/search/searchform.h"

class QCheckBox;
class QLineEdit;
class QSpinBox;

namespace retrylab {

class PlainCombo;

/// The fields for one design on the shelf: a selector and, during editing, its title, its options and its file.
class DesignForm : public SearchForm
{
    Q_OBJECT
public:
    void setEditing(bool editing);
    void openFile(const QString &path);
    void saveFile(const QString &path);

Q_SIGNALS:
    void failed(const retrylab::Error &error);

protected:
    /// The shelf must outlive the form.
    DesignForm(DesignShelf &shelf, QWidget *parent);
    void retranslate() override;

    DesignShelf &m_shelf;

private:
    QCheckBox *addChoice(const char *name, void (*set)(Design &design, bool on));
    QSpinBox *addNumber(const char *name, int most, DesignShelf::Change what, void (*set)(Design &design, int value));
    void showCurrent();
    void rename();
    void chooseFile(bool open);

    PlainCombo *m_design;
    QLineEdit *m_title;
    QCheckBox *m_key, *m_asJson, *m_anyPayload, *m_marksFirst;
    QSpinBox *m_lease, *m_oldest;
    QWidget *m_files;
    QPushButton *m_open, *m_save, *m_remove;
    QList<Design> m_designs; ///< In the order of m_design.
    bool m_isEditing = false;
};

} // namespace retrylab

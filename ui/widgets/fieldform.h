#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

class QAbstractButton;
class QCheckBox;
class QFormLayout;
class QSpinBox;

namespace retrylab {

class FieldColumn;

/// A column of input fields, each with its label, tooltip and name for a screen reader.
class FieldForm : public QWidget
{
    Q_OBJECT
protected:
    explicit FieldForm(QWidget *parent);

    /// label: nothing for a plain text, which name() fills.
    void addField(QWidget *field, const char *objectName, QWidget *label = nullptr);
    QCheckBox *addCheck(const char *objectName);
    QSpinBox *addNumber(const char *objectName, limits::Range range);
    /// A line across, between two groups of fields.
    QWidget *addLine();
    void showRow(QWidget *field, bool visible);
    void name(QWidget *field, const QString &label, const QString &tip) const;
    /// What has its words on it, instead of a label beside it.
    static void label(QAbstractButton *button, const QString &text, const QString &tip);
    /// What is asked of every design that sends mail.
    static void labelReceiver(QAbstractButton *button);
    static void describe(QWidget *widget, const QString &name, const QString &tip);

    /// Every text anew, for another language, theme or text size.
    virtual void retranslate() = 0;
    void changeEvent(QEvent *event) override;

    FieldColumn *m_column;
    QFormLayout *m_form;
};

} // namespace retrylab

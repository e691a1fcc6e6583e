#pragma once

#include <QWidget>

class QLabel;

namespace retrylab {

class ElidedLabel;

/// The contents of the status bar: the state of the lab on the left, and its file on the right. If both do not fit, the middle
/// of the path is elided first.
class StatusLine : public QWidget
{
    Q_OBJECT
public:
    explicit StatusLine(QWidget *parent = nullptr);

    void setTexts(const QString &status, const QString &file);
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void arrange();

    ElidedLabel *m_status;
    QLabel *m_file;
    QString m_fileText;
};

} // namespace retrylab

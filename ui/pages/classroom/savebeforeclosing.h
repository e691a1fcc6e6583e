#pragma once

#include <QObject>
#include <QPointer>

class QMessageBox;
class QWidget;

namespace retrylab {

class SaveQueue;

/// Retries the unsaved grades of a window that is closing. If that fails, it asks whether to try again, discard them or keep
/// the window open. It deletes itself.
class SaveBeforeClosing : public QObject
{
    Q_OBJECT
public:
    SaveBeforeClosing(SaveQueue &saves, QWidget *window);
    ~SaveBeforeClosing() override;
    Q_DISABLE_COPY_MOVE(SaveBeforeClosing)

Q_SIGNALS:
    /// The grades have been saved or discarded.
    void mayClose();

private:
    void ask();
    void finish(bool closes);

    SaveQueue &m_saves;
    QWidget *m_window;
    QPointer<QMessageBox> m_question;
};

} // namespace retrylab

#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

/// What the Lecture page shows while no lecture is open.
class LectureOffer : public QWidget
{
    Q_OBJECT
public:
    /// Each button triggers one of these.
    struct Actions
    {
        QAction *openSupplied, *presentSupplied, *startNew, *openFile;
    };

    explicit LectureOffer(const Actions &actions);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    QLabel *m_suppliedTitle, *m_suppliedText, *m_ownTitle, *m_ownText;
    QPushButton *m_openSupplied, *m_presentSupplied, *m_new, *m_openFile;
};

} // namespace retrylab

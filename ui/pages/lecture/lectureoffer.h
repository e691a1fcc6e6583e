#pragma once

#include <QWidget>

#include <functional>

class QBoxLayout;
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
        QAction *openSupplied, *presentSupplied, *presentShort, *startNew, *openFile;
    };

    LectureOffer(const Actions &actions, std::function<QStringList()> recentFiles);

Q_SIGNALS:
    void recentFileChosen(const QString &path);

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void listRecentFiles();
    void retranslate();

    std::function<QStringList()> m_recentFiles;
    QBoxLayout *m_recent;
    QLabel *m_suppliedTitle, *m_suppliedText, *m_ownTitle, *m_ownText;
    QPushButton *m_openSupplied, *m_presentSupplied, *m_presentShort, *m_new, *m_openFile;
};

} // namespace retrylab

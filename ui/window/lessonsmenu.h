#pragma once

#include <QMenu>

namespace retrylab {

/// What a teacher sets up, and what concerns all lessons. Remembers both of its choices.
class LessonsMenu : public QMenu
{
    Q_OBJECT
public:
    explicit LessonsMenu(QWidget *parent = nullptr);

    bool hidesOutcomes() const { return m_hide->isChecked(); }
    /// The folder of a teacher's own lessons; empty: none.
    const QString &ownLessons() const { return m_directory; }
    /// For this time only.
    void useLessons(const QString &directory);
    /// Also after a restart.
    void remember(const QString &directory);

Q_SIGNALS:
    void hideChanged(bool hides);
    void ownLessonsChanged(const QString &directory);
    void newLessonRequested(const QString &folder);
    void ownProgramRequested();
    void handInRequested();
    /// What a class has handed in to this folder is to be shown.
    void classRequested(const QString &folder);
    void forgetRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void choose();
    void makeNew();

    QString m_directory;
    QAction *m_new, *m_open, *m_close, *m_hide, *m_ownProgram, *m_handIn, *m_classZip, *m_class, *m_forget;
};

} // namespace retrylab

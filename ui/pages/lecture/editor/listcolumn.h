#pragma once

#include <QWidget>

class QToolButton;

namespace retrylab {

class ElidedLabel;
class LectureDocument;
class SlideList;

/// The left of the Lecture page: the lecture's name, its slides, and the buttons that add, remove and undo.
class ListColumn : public QWidget
{
    Q_OBJECT
public:
    explicit ListColumn(LectureDocument &document);

    SlideList &list() const { return *m_list; }

Q_SIGNALS:
    void textSlideAdded();
    void labWanted();
    void importWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void addTextSlide(int row);
    void showName();
    void retranslate();

    LectureDocument &m_document;
    ElidedLabel *m_name;
    SlideList *m_list;
    QToolButton *m_add;
    QAction *m_addRun, *m_addText, *m_addTitle, *m_import, *m_undo, *m_redo;
};

} // namespace retrylab

#pragma once

#include "export/runfile/runfile.h"

#include <QListWidget>

namespace retrylab {

class LectureDocument;

/// The numbered titles of a lecture's slides, which can be selected, dragged and removed.
class SlideList : public QListWidget
{
    Q_OBJECT
public:
    explicit SlideList(LectureDocument &document);

    QAction *removeAction() const { return m_remove; }
    /// "Title (comparison)" and the like, without the number.
    QString titleAt(int row) const { return item(row)->text(); }

protected:
    void changeEvent(QEvent *event) override;

private:
    QAction *addListAction(const char *name, const QKeySequence &key);
    void showSlides();
    void showSelection();
    void moveBy(int by);
    void applyDraggedOrder();
    void retranslate();

    LectureDocument &m_document;
    QList<SavedRun> m_listed; ///< The slides from which the titles were made. A default title takes a pass over the run.
    QAction *m_up, *m_down, *m_remove;
};

} // namespace retrylab

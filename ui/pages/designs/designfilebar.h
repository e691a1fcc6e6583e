#pragma once

#include "support/base/error.h"

#include <QWidget>

namespace retrylab {

class DesignShelf;
class LinkButton;

/// Opens a design file, and saves or deletes the shelf's current design.
class DesignFileBar : public QWidget
{
    Q_OBJECT

public:
    /// The shelf must outlive it.
    explicit DesignFileBar(DesignShelf &shelf);

    void openFile(const QString &path);
    void saveFile(const QString &path);

Q_SIGNALS:
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    static QString fileFilter();
    void askToOpen();
    void askToSave();
    void refresh();

    DesignShelf &m_shelf;
    LinkButton *m_open, *m_save, *m_remove;
};

} // namespace retrylab

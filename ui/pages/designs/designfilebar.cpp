#include "pages/designs/designfilebar.h"

#include "model/design/designfile.h"
#include "pages/designs/designshelf.h"
#include "session/backgroundtask.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>

using namespace Qt::StringLiterals;

namespace retrylab {

DesignFileBar::DesignFileBar(DesignShelf &shelf)
    : m_shelf(shelf), m_open(new LinkButton("openDesign")), m_save(new LinkButton("saveDesign")),
      m_remove(new LinkButton("removeDesign"))
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_open);
    row->addWidget(m_save);
    row->addStretch();
    row->addWidget(m_remove);
    connect(m_open, &QToolButton::clicked, this, &DesignFileBar::askToOpen);
    connect(m_save, &QToolButton::clicked, this, &DesignFileBar::askToSave);
    connect(m_remove, &QToolButton::clicked, &shelf, &DesignShelf::remove);
    connect(&shelf, &DesignShelf::changed, this, &DesignFileBar::refresh);
    refresh();
}

void DesignFileBar::openFile(const QString &path)
{
    const auto load = [path] { return loadDesign(path); };
    BackgroundTask::run(*this, load, [this](const Result<Design> &design) {
        if (design)
            m_shelf.add(*design);
        else
            Q_EMIT failed(design.error());
    });
}

void DesignFileBar::saveFile(const QString &path)
{
    const auto save = [design = m_shelf.current(), path] { return saveDesign(design, path); };
    BackgroundTask::run(*this, save, [this](const Result<> &saved) {
        if (!saved)
            Q_EMIT failed(saved.error());
    });
}

QString DesignFileBar::fileFilter()
{
    return tr("Designs (*.json)") + u";;"_s + tr("All files (*)");
}

void DesignFileBar::askToOpen()
{
    if (const QString path = QFileDialog::getOpenFileName(this, tr("Open design"), {}, fileFilter()); !path.isEmpty())
        openFile(path);
}

void DesignFileBar::askToSave()
{
    QString name = m_shelf.current().title();
    for (QChar &character : name) {
        if (!character.isLetterOrNumber() && !character.isMark())
            character = u'-';
    }
    if (const QString path = QFileDialog::getSaveFileName(this, tr("Save design"), name + u".json"_s, fileFilter());
        !path.isEmpty())
        saveFile(path);
}

void DesignFileBar::refresh()
{
    m_open->setText(tr("Open…"));
    m_open->setToolTip(tr("Load a design from a file"));
    m_save->setText(tr("Save…"));
    m_save->setToolTip(tr("Your designs are kept automatically. This writes a file to share, or to test with retrylab attack."));
    m_remove->setText(tr("Delete design"));
    m_remove->setToolTip(tr("Delete this design with all its steps. Undo restores it."));
    m_remove->setVisible(m_shelf.isOwn());
}

void DesignFileBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab

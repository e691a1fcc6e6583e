#include "pages/lecture/lectureview.h"

#include "pages/lecture/document/lecturedocument.h"
#include "pages/lecture/editor/listcolumn.h"
#include "pages/lecture/editor/slidecolumn.h"
#include "pages/lecture/editor/slidefields.h"
#include "pages/lecture/editor/slidelist.h"
#include "pages/lecture/lectureoffer.h"
#include "widgets/card.h"
#include "widgets/pagecolumns.h"

#include <QMenu>
#include <QToolButton>

namespace retrylab {

LectureView::LectureView(LectureDocument &document, const QString &workerProgram, const Services &services)
    : m_document(document), m_figureOf(services.figureOf),
      m_offer(new LectureOffer(
          {services.openSupplied, services.presentSupplied, services.presentShort, services.startNew, services.openFile},
          services.recentFiles)),
      m_list(new ListColumn(document)), m_slide(new SlideColumn(document, workerProgram, services.renderer)),
      m_fields(new SlideFields(document, [this](int row) { return m_list->list().titleAt(row); })), m_editor(new QWidget),
      m_right(makeWhiteColumn(m_fields)), m_tools(new QWidget(this))
{
    m_fields->guardIn(*static_cast<FieldColumn *>(m_right));
    auto *columns = new QHBoxLayout(m_editor);
    columns->setContentsMargins({});
    columns->setSpacing(0);
    columns->addWidget(m_list);
    columns->addWidget(new ColumnLine);
    columns->addWidget(m_slide, 1);
    columns->addWidget(new ColumnLine);
    columns->addWidget(m_right);
    QVBoxLayout *page = makeColumnLayout(*this);
    page->addWidget(m_offer);
    page->addWidget(m_editor);
    createTools(services);

    connect(&document, &LectureDocument::replaced, this, &LectureView::showDocument);
    connect(&document, &LectureDocument::currentChanged, this, [this] {
        if (m_document.currentRow() != m_hiddenAnswerRow) {
            m_hiddenAnswerRow = -1;
            m_fields->setAnswerHidden(false);
        }
    });
    connect(m_offer, &LectureOffer::recentFileChosen, this, &LectureView::recentFileChosen);
    connect(m_list, &ListColumn::textSlideAdded, this, &LectureView::focusTitle);
    connect(m_list, &ListColumn::labWanted, this, &LectureView::newRunWanted);
    connect(m_list, &ListColumn::importWanted, this, &LectureView::importWanted);
    connect(m_slide, &SlideColumn::labWanted, this, &LectureView::runChangeWanted);
    connect(m_slide, &SlideColumn::answerPicked, m_fields, [this] { m_fields->setAnswerHidden(false); });
    connect(m_fields, &SlideFields::sideWanted, m_slide, &SlideColumn::setAnswerShown);
    showDocument();
    retranslate();
}

void LectureView::createTools(const Services &services)
{
    auto *row = new QHBoxLayout(m_tools);
    row->setContentsMargins({});
    const auto addButton = [row](const char *name, QMenu *menu) {
        auto *button = new QToolButton;
        button->setObjectName(QString::fromLatin1(name));
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
        button->setMenu(menu);
        button->setPopupMode(QToolButton::InstantPopup);
        row->addWidget(button);
        return button;
    };
    auto *files = new QMenu(this);
    files->addActions({services.startNew, services.openFile, services.openSupplied});
    files->addSeparator();
    files->addActions({services.saveAs, services.close});
    QToolButton *resume = addButton("resumeSuppliedLecture", nullptr);
    resume->setDefaultAction(services.resumeSupplied);
    resume->setVisible(resume->isEnabled());
    connect(services.resumeSupplied, &QAction::enabledChanged, resume, &QWidget::setVisible);
    m_file = addButton("lectureFiles", files);
    m_save = addButton("saveLecture", nullptr);
    m_export = addButton("exportLecture", services.exports);
    connect(m_save, &QToolButton::clicked, services.save, &QAction::trigger);
    m_tools->hide();
}

void LectureView::showDocument()
{
    const bool isOpen = m_document.isOpen();
    m_offer->setVisible(!isOpen);
    m_editor->setVisible(isOpen);
    for (QToolButton *button : {m_file, m_save, m_export})
        button->setVisible(isOpen);
    if (isOpen)
        m_list->list().setFocus();
}

void LectureView::hideAnswer()
{
    m_hiddenAnswerRow = m_document.currentRow();
    m_list->list().setFocus();
    m_fields->setAnswerHidden(true);
    m_slide->setAnswerShown(false);
}

void LectureView::focusTitle()
{
    m_fields->focusTitle();
}

QList<Recording> LectureView::runs() const
{
    const SavedRun *slide = m_document.current();
    if (!slide || slide->isText())
        return {};
    return slide->comparedRun ? QList{*slide->comparedRun, slide->recording} : QList{slide->recording};
}

FigureContent LectureView::figureContent() const
{
    const std::optional<SavedRun> slide = m_slide->computedSlide();
    return slide ? m_figureOf(*slide) : FigureContent();
}

QImage LectureView::ownPicture() const
{
    return m_slide->picture();
}

void LectureView::fitColumns()
{
    constexpr int leftPercent = 19, rightPercent = 23;
    const int whole = window()->width();
    m_list->setFixedWidth(std::max(m_list->minimumSizeHint().width(), whole * leftPercent / 100));
    m_right->setFixedWidth(std::max(m_right->minimumSizeHint().width(), whole * rightPercent / 100));
}

void LectureView::retranslate()
{
    m_file->setText(tr("File"));
    m_file->setToolTip(tr("Start, open or close a lecture, or save it under another name"));
    m_save->setText(tr("Save"));
    m_save->setToolTip(tr("Save all the slides in one file (Ctrl+S)"));
    m_export->setText(tr("Export"));
    m_export->setToolTip(tr("Export the lecture as slides, a web page, a handout, a worksheet or figures"));
}

bool LectureView::event(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fitColumns();
    return PageView::event(event);
}

} // namespace retrylab

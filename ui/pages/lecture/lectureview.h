#pragma once

#include "pages/lecture/editor/slidepreview.h"
#include "session/pageview.h"

class QMenu;
class QToolButton;

namespace retrylab {

class LectureDocument;
class LectureOffer;
class ListColumn;
class SlideColumn;
class SlideFields;

/// The page "Lecture", a slide editor: the list, the selected slide as it is exported, and its fields.
class LectureView : public PageView
{
    Q_OBJECT
public:
    /// What the page needs from the window, which has the files and the exports.
    struct Services
    {
        QAction *startNew, *openFile, *openSupplied, *presentSupplied, *presentShort, *resumeSupplied, *save, *saveAs, *close;
        QMenu *exports;
        std::function<QStringList()> recentFiles;
        SlidePreview::Renderer renderer;
        std::function<FigureContent(const SavedRun &)> figureOf;
    };

    LectureView(LectureDocument &document, const QString &workerProgram, const Services &services);

    /// Shows only the question of the selected slide, until the user asks for its answer or selects another one.
    void hideAnswer();
    void focusTitle();

    void start() override { Q_EMIT presentationWanted(); }
    StartAction startAction() const override { return StartAction::OnPage; }
    QWidget *tools() const override { return m_tools; }
    QList<Recording> runs() const override;
    std::optional<SavedRun> asSlide() const override { return std::nullopt; }
    FigureContent figureContent() const override;
    QImage ownPicture() const override;

Q_SIGNALS:
    void presentationWanted();
    /// Asks to open the selected slide's run in the Lab.
    void runChangeWanted();
    /// Asks to show the Lab, for the run of a new slide.
    void newRunWanted();
    void importWanted();
    void recentFileChosen(const QString &path);

protected:
    bool event(QEvent *event) override;

private:
    void createTools(const Services &services);
    void showDocument();
    void fitColumns();
    void retranslate();

    LectureDocument &m_document;
    std::function<FigureContent(const SavedRun &)> m_figureOf;
    LectureOffer *m_offer;
    ListColumn *m_list;
    SlideColumn *m_slide;
    SlideFields *m_fields;
    QWidget *m_editor, *m_right, *m_tools;
    QToolButton *m_file, *m_save, *m_export;
    int m_hiddenAnswerRow = -1;
};

} // namespace retrylab

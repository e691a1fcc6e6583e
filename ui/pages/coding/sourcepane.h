#pragma once

#include "pages/coding/editor/sourcesync.h"
#include "widgets/card.h"

class QLabel;

namespace retrylab {

class ChipButton;
class ElidedLabel;
class NoticeBar;

/// The editor for one source file, with the schema, the file's versions and the link to another editor.
class SourcePane : public Card
{
    Q_OBJECT
public:
    explicit SourcePane(const Assignment &assignment = handlerAssignment());
    ~SourcePane() override;

    const Assignment &assignment() const { return m_assignment; }
    CodeEditor &editor() const { return *m_editor; }
    SourceSync &file() { return m_sync; }
    /// See SourceSync::open(). A file with an initial text can be reset to the course's starter.
    void open(const SourceFile &file, const QString &initialText = {});
    /// Prevents edits while a test runs the file itself.
    void setLocked(bool isLocked);
    /// For the status line: whether the file is saved, and how to leave the editor.
    QStringList status() const;

Q_SIGNALS:
    void statusChanged();

protected:
    void changeEvent(QEvent *event) override;

private:
    bool isPython() const;
    void showState();
    void showVersions();
    void openElsewhere();
    void retranslate();

    const Assignment &m_assignment;
    ElidedLabel *m_title;
    ChipButton *m_schemaLink, *m_versionsLink, *m_elsewhereLink;
    NoticeBar *m_notice;
    CodeEditor *m_editor;
    QLabel *m_schema;
    bool m_hasStarter = false, m_isLocked = false;
    std::optional<Error> m_shownError;
    SourceSync m_sync;
};

} // namespace retrylab

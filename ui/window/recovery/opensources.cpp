#include "window/recovery/opensources.h"

#include "pages/coding/sourcepane.h"

#include <utility>

namespace retrylab {

void OpenSources::addEditorsIn(const QObject &page)
{
    for (SourcePane *pane : page.findChildren<SourcePane *>()) {
        m_files << &pane->file();
        connect(&pane->file(), &SourceSync::stateChanged, this, [this] {
            if (const QList<UnsavedCode> code = failedCode(); std::exchange(m_reported, code) != code)
                Q_EMIT failedCodeChanged();
        });
    }
}

QList<SourceSync::Edits> OpenSources::unsavedEdits() const
{
    QList<SourceSync::Edits> all;
    for (const QPointer<SourceSync> &file : m_files) {
        if (file)
            all += file->unsavedEdits();
    }
    return all;
}

QList<UnsavedCode> OpenSources::failedCode() const
{
    QList<UnsavedCode> code;
    for (const SourceSync::Edits &edits : unsavedEdits()) {
        if (edits.error)
            code.append({edits.file.path, edits.text});
    }
    return code;
}

void OpenSources::saveFrom(qsizetype index, const std::function<void()> &done)
{
    for (; index < m_files.size(); ++index) {
        if (SourceSync *file = m_files[index]; file && !file->unsavedEdits().isEmpty())
            return file->sync([this, index, done] { saveFrom(index + 1, done); });
    }
    done();
}

} // namespace retrylab

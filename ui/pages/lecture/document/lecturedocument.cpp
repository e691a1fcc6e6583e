#include "pages/lecture/document/lecturedocument.h"

#include "export/lecture/slide.h"

#include <algorithm>

namespace retrylab {

/// Keeps whole copies of the list, which share their events and texts.
class LectureDocument::Edit : public QUndoCommand
{
public:
    Edit(LectureDocument &document, State after, QString field)
        : m_document(document), m_before(document.m_state), m_after(std::move(after)), m_field(std::move(field))
    {
    }

    void undo() override { m_document.restore(m_before); }
    void redo() override { m_document.restore(m_after); }
    int id() const override { return m_field.isEmpty() ? -1 : 0; }
    bool mergeWith(const QUndoCommand *other) override
    {
        const auto &next = *static_cast<const Edit *>(other);
        if (next.m_field != m_field || next.m_after.row != m_after.row || m_after.revision == m_document.m_savedRevision)
            return false;
        m_after = next.m_after;
        return true;
    }

private:
    LectureDocument &m_document;
    State m_before, m_after;
    QString m_field;
};

void LectureDocument::open(const QList<SavedRun> &slides, bool isSaved)
{
    reset(slides, true, isSaved);
}

void LectureDocument::close()
{
    reset({}, false, true);
}

void LectureDocument::reset(const QList<SavedRun> &slides, bool isOpen, bool isSaved)
{
    m_history.clear();
    m_name.clear();
    m_isOpen = isOpen;
    m_state = {slides, slides.isEmpty() ? -1 : 0, ++m_lastRevision};
    m_savedRevision = isSaved ? m_state.revision : -1;
    Q_EMIT replaced();
    restore(m_state);
}

void LectureDocument::setName(const QString &name)
{
    m_name = name;
    restore(m_state);
}

void LectureDocument::select(int row)
{
    if (row >= 0 && row < count() && std::exchange(m_state.row, row) != row)
        Q_EMIT currentChanged();
}

void LectureDocument::insert(int row, QList<SavedRun> slides)
{
    if (!m_isOpen)
        open({});
    for (SavedRun &slide : slides) {
        if (isPlainRun(slide)) // Otherwise its file would open in the Lab.
            slide.options = slideOptions(slide);
    }
    push(m_state.slides.first(row) + slides + m_state.slides.mid(row), row);
}

void LectureDocument::remove(QList<int> rows)
{
    if (rows.isEmpty())
        return;
    std::ranges::sort(rows, std::greater());
    QList<SavedRun> slides = m_state.slides;
    for (const int row : std::as_const(rows))
        slides.removeAt(row);
    push(slides, std::min(rows.constLast(), int(slides.size()) - 1));
}

void LectureDocument::reorder(const QList<int> &order)
{
    if (std::ranges::is_sorted(order))
        return;
    QList<SavedRun> slides;
    for (const int row : order)
        slides << m_state.slides.at(row);
    push(slides, int(order.indexOf(m_state.row)));
}

void LectureDocument::replace(int row, const SavedRun &slide, const QString &field)
{
    QList<SavedRun> slides = m_state.slides;
    slides[row] = slide;
    m_state.row = row; // Undo shows the slide that it changes.
    push(slides, row, field);
}

void LectureDocument::markSaved(int revision)
{
    m_savedRevision = revision;
    restore(m_state);
}

void LectureDocument::push(const QList<SavedRun> &slides, int row, const QString &field)
{
    m_history.push(new Edit(*this, {slides, row, ++m_lastRevision}, field));
}

void LectureDocument::restore(const State &state)
{
    m_state = state;
    Q_EMIT changed();
    Q_EMIT currentChanged();
}

} // namespace retrylab

#include "pages/coding/coursepane.h"

#include "handlers/stages/starter.h"
#include "pages/coding/editor/codeeditor.h"

#include <QEvent>

#include <algorithm>
#include <utility>

namespace retrylab {

bool CoursePane::load()
{
    if (!file().path().isEmpty())
        return false;
    m_starter = starterCode(assignment());
    open(SourceFile::ofCourse(assignment()), m_offered.isEmpty() ? m_starter : m_offered);
    offerCode(std::exchange(m_offered, {}));
    return true;
}

void CoursePane::offerCode(const QString &code)
{
    if (code.trimmed().isEmpty())
        return;
    if (file().path().isEmpty())
        m_offered = code;
    else
        file().sync([this, code] { file().listVersions([this, code](const auto &versions) { adopt(code, versions); }); });
}

void CoursePane::adopt(const QString &code, const QList<SourceVersion> &versions)
{
    if (editor().code() == code || std::ranges::count(versions, code.toUtf8(), &SourceVersion::bytes) > 0)
        return;
    if (versions.isEmpty() && isStarterCode(editor().code(), assignment()))
        file().restore(code);
    else
        file().addVersion({SourceVersion::Kind::Imported, code.toUtf8()});
}

void CoursePane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange && file().isLoaded() &&
        editor().code() == std::exchange(m_starter, starterCode(assignment())))
        editor().replaceCode(m_starter);
    SourcePane::changeEvent(event);
}

} // namespace retrylab

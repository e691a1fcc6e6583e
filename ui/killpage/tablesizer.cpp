#include "killpage/tablesizer.h"

#include "killpage/storagepanel.h"

#include <QEvent>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kMinEnlargedRows = 6;
constexpr int kEnlargedPercent = 33; ///< Of the splitter's height, if that is more.
} // namespace

TableSizer::TableSizer(QSplitter &splitter, const StoragePanel &tables) : m_splitter(splitter), m_tables(tables)
{
    splitter.installEventFilter(this);
    connect(&splitter, &QSplitter::splitterMoved, this, [this] { m_hasUserResized = true; });
}

void TableSizer::setEnlarged(bool enlarged)
{
    if (enlarged != m_normalState.isEmpty())
        return;
    if (!enlarged) {
        m_splitter.restoreState(std::exchange(m_normalState, {}));
        return;
    }
    m_normalState = m_splitter.saveState();
    m_hasUserResized = false;
    enlarge();
}

QByteArray TableSizer::normalState() const
{
    return m_normalState.isEmpty() ? m_splitter.saveState() : m_normalState;
}

bool TableSizer::eventFilter(QObject *watched, QEvent *event)
{
    const bool mayHaveChanged = event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest;
    if (mayHaveChanged && !m_normalState.isEmpty() && !m_hasUserResized)
        enlarge();
    return QObject::eventFilter(watched, event);
}

void TableSizer::enlarge()
{
    const int total = m_splitter.height() - m_splitter.handleWidth();
    // At its minimum height, the timeline has no room for a row per request.
    const int limit = total - m_splitter.widget(0)->minimumSizeHint().height() - m_splitter.fontMetrics().height();
    const int height = std::min(limit, std::max(m_tables.heightForRows(kMinEnlargedRows), total * kEnlargedPercent / 100));
    if (height > 0)
        m_splitter.setSizes({total - height, height});
}

} // namespace retrylab

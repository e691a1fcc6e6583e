#include "pages/coding/playbacktables.h"

#include "handlers/report/playback.h"
#include "model/design/request.h"
#include "widgets/elidedlabel.h"
#include "widgets/theme.h"

#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>
#include <QTextDocument>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxPlaybackTables = 3;
const QString kJobsTable = QStringLiteral("jobs");

/// `jobs`, and the tables that have rows at some time. If no other has any, that is what `requests` should show.
QStringList tablesWorthShowing(const Playback &playback)
{
    QStringList names{kJobsTable};
    for (const TableSnapshot &snapshot : playback.tables) {
        for (const TableSnapshot::Table &table : snapshot.tables) {
            if (table.rowCount > 0 && !names.contains(table.name))
                names << table.name;
        }
    }
    return names.size() > 1 ? names.mid(0, kMaxPlaybackTables) : names + QStringList{QStringLiteral("requests")};
}

} // namespace

PlaybackTables::PlaybackTables() : m_corrupt(new QLabel)
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    QFont bold;
    bold.setBold(true);
    for (int i = 0; i < kMaxPlaybackTables; ++i) {
        const Panel panel{new QWidget, new ElidedLabel, new QTableWidget};
        panel.title->setFont(bold);
        panel.rows->setObjectName(QStringLiteral("playbackTable%1").arg(i));
        panel.rows->setEditTriggers(QAbstractItemView::NoEditTriggers);
        panel.rows->setTabKeyNavigation(false);
        panel.rows->setShowGrid(false);
        panel.rows->setWordWrap(false);
        panel.rows->setTextElideMode(Qt::ElideMiddle);
        panel.rows->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
        panel.rows->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        panel.rows->verticalHeader()->hide();
        panel.rows->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 4);
        QHeaderView *header = panel.rows->horizontalHeader();
        header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
        header->setMinimumSectionSize(fontMetrics().height());
        header->setMaximumSectionSize(14 * fontMetrics().height());
        header->setSectionResizeMode(QHeaderView::ResizeToContents);
        header->setStretchLastSection(true);
        auto *column = new QVBoxLayout(panel.frame);
        column->setContentsMargins({});
        column->setSpacing(2);
        column->addWidget(panel.title);
        column->addWidget(panel.rows, 1);
        layout->addWidget(panel.frame, i == 0 ? 2 : 3);
        m_panels << panel;
    }
    m_corrupt->setWordWrap(true);
    m_corrupt->setAlignment(Qt::AlignCenter);
    layout->addWidget(m_corrupt, 1);
    setMinimumHeight(7 * fontMetrics().height());
}

void PlaybackTables::showPosition(const Playback &playback, int position)
{
    const bool isIntact = playback.tables[playback.events[position - 1].tables].isIntact;
    const QStringList names = isIntact ? tablesWorthShowing(playback) : QStringList();
    for (int i = 0; i < m_panels.size(); ++i) {
        m_panels[i].frame->setVisible(i < names.size());
        if (i < names.size())
            fill(m_panels[i], names[i], playback, position);
    }
    m_corrupt->setText(tr("The database is corrupt: SQLite cannot read the jobs table, or its integrity check fails."));
    m_corrupt->setVisible(!isIntact);
}

void PlaybackTables::fill(const Panel &panel, const QString &name, const Playback &playback, int position)
{
    const Colors &colors = colorsOf(palette());
    const TableSnapshot::Table table = playback.tables[playback.events[position - 1].tables].table(name);
    const auto duplicateRows = std::ranges::count_if(table.rows, [&](const QStringList &row) {
        return name == kJobsTable && playback.duplicateJobs.contains(row[0].toLongLong());
    });
    QString note = duplicateRows > 1 ? tr("duplicate") : QString();
    const auto &violation = playback.violation;
    if (name == kJobsTable && position == playback.events.size() && violation && violation->fault == ProgramFault::Lost &&
        violation->expected == Violation::Expected::Job)
        note = tr("job %1 is missing").arg(violation->job);
    const QString title = QStringLiteral("%1 (%2)").arg(inOneLine(name), QString::number(table.rowCount));
    panel.title->setText(note.isEmpty() ? title : title + QStringLiteral(" · ") + note);
    QPalette titleColors;
    titleColors.setColor(QPalette::WindowText, note.isEmpty() ? colors.text : colors.bad);
    panel.title->setPalette(titleColors);
    panel.rows->setAccessibleName(panel.title->text());
    panel.rows->setColumnCount(int(table.columns.size()));
    panel.rows->setHorizontalHeaderLabels(table.columns);
    panel.rows->setRowCount(int(table.rows.size()));
    for (int row = 0; row < table.rows.size(); ++row) {
        const bool isDuplicate = duplicateRows > 1 && playback.duplicateJobs.contains(table.rows[row][0].toLongLong());
        for (int column = 0; column < table.columns.size(); ++column) {
            auto *cell = new QTableWidgetItem(inOneLine(table.rows[row][column]));
            cell->setToolTip(Qt::convertFromPlainText(table.rows[row][column]));
            if (isDuplicate) {
                cell->setForeground(colors.bad);
                cell->setBackground(colors.badFill);
            }
            panel.rows->setItem(row, column, cell);
        }
    }
}

} // namespace retrylab

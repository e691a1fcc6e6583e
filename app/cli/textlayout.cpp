#include "cli/textlayout.h"

#include <algorithm>

#ifdef Q_OS_WIN
#ifndef NOMINMAX
#define NOMINMAX
#endif
#include <windows.h>
#else
#include <sys/ioctl.h>
#include <unistd.h>
#endif

namespace retrylab {

std::optional<int> terminalWidth()
{
    if (const int columns = qEnvironmentVariableIntValue("COLUMNS"); columns > 0)
        return columns;
#ifdef Q_OS_WIN
    CONSOLE_SCREEN_BUFFER_INFO info{};
    if (GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &info))
        return info.srWindow.Right -
               info.srWindow.Left; // One less than the width: a full line would be followed by an empty one.
#else
    if (winsize size{}; ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
        return size.ws_col;
#endif
    return std::nullopt;
}

QStringList wrapLine(const QString &line, int width)
{
    QStringList lines;
    int used = 0;
    for (QString word : line.split(u' ')) {
        const int length = displayWidth(word.replace(QChar::Nbsp, u' '));
        if (lines.isEmpty() || (length > 0 && used + 1 + length > width)) {
            lines << word;
            used = length;
        } else {
            lines.last() += u' ' + word;
            used += 1 + length;
        }
    }
    return lines;
}

Sheet withWrappedNotes(Sheet sheet, int width)
{
    for (QString &note : sheet.notes) {
        QStringList lines;
        for (const QString &line : note.split(u'\n')) {
            const qsizetype margin = std::ranges::find_if(line, [](QChar c) { return c != u' '; }) - line.begin();
            const QString indent(note.contains(u'\n') ? std::min<qsizetype>(margin, width / 4) + 2 : 0, u' ');
            lines << wrapLine(line, displayWidth(line) > width ? width - int(indent.size()) : width).join(u'\n' + indent);
        }
        note = lines.join(u'\n');
    }
    return sheet;
}

Sheet withWrappedCells(Sheet sheet, int width)
{
    constexpr int kNarrowest = 12, kGap = 2;
    const qsizetype count = sheet.columns.size();
    QList<int> widths(count), minimums(count);
    int total = -kGap;
    for (qsizetype column = 0; column < count; ++column) {
        if (sheet.columns[column].audience == Sheet::For::Machines)
            continue;
        widths[column] = displayWidth(sheet.columns[column].title);
        minimums[column] = std::max(widths[column], kNarrowest);
        for (const QVariantList &row : std::as_const(sheet.rows)) {
            const QString text = row[column].toString();
            widths[column] = std::max(widths[column], displayWidth(text));
            for (const QString &word : text.split(u' '))
                minimums[column] = std::max(minimums[column], displayWidth(word));
        }
        total += widths[column] + kGap;
    }
    if (total <= width)
        return sheet;
    for (; total > width; --total) {
        qsizetype widest = -1;
        for (qsizetype column = 0; column < count; ++column) {
            if (widths[column] > minimums[column] && (widest < 0 || widths[column] > widths[widest]))
                widest = column;
        }
        if (widest < 0)
            break;
        --widths[widest];
    }
    QList<QVariantList> rows;
    for (const QVariantList &row : std::as_const(sheet.rows)) {
        const qsizetype first = rows.size();
        for (qsizetype column = 0; column < count; ++column) {
            if (sheet.columns[column].audience == Sheet::For::Machines)
                continue;
            qsizetype target = first;
            for (const QString &line : wrapLine(row[column].toString(), widths[column])) {
                if (target == rows.size())
                    rows.append(QVariantList(count));
                rows[target++][column] = line;
            }
        }
    }
    sheet.rows = rows;
    return sheet;
}

} // namespace retrylab

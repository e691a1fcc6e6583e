#include "pages/coding/editor/indentation.h"

#include "pages/coding/editor/pythonlines.h"

#include <QRegularExpression>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

namespace retrylab {

namespace {

QString leadingSpace(const QString &line)
{
    static const QRegularExpression space(QStringLiteral("^[ \\t]*"));
    return space.match(line).captured();
}

/// Python rejects a mix of tabs and spaces, so a line with tabs gets another tab.
QString oneLevelFor(const QString &line)
{
    return line.startsWith(u'\t') ? QStringLiteral("\t") : QString(kIndentWidth, u' ');
}

/// The number of characters between the end of an indentation and the previous level.
int lastLevelLength(const QString &indentation)
{
    return indentation.isEmpty() ? 0 : indentation.endsWith(u'\t') ? 1 : int(indentation.size() - 1) % kIndentWidth + 1;
}

/// The first line of the statement that ends with this text, which may close brackets that earlier lines opened.
QString statementStart(QTextBlock block, QString line)
{
    static const QRegularExpression quotedOrComment(QStringLiteral("\"[^\"]*\"|'[^']*'|#.*"));
    QString last = line;
    for (qsizetype unmatched = 0; block.isValid(); block = block.previous(), line = block.text()) {
        QString code = line;
        code.remove(quotedOrComment);
        for (const QChar character : std::as_const(code))
            unmatched += QStringView(u")]}").contains(character) ? 1 : QStringView(u"([{").contains(character) ? -1 : 0;
        if (unmatched <= 0)
            return unmatched == 0 ? line : last; // Otherwise the statement goes on.
    }
    return last;
}

/// Keeps the width that the indentation appears to have.
QString withPlainIndentation(const QString &line, int startColumn, bool usesTabs)
{
    constexpr QChar kIdeographicSpace{0x3000};
    int column = startColumn, length = 0;
    for (; length < line.size() && (line[length].isSpace() || line[length].category() == QChar::Other_Format); ++length) {
        const QChar space = line[length];
        column += space == u'\t' ? kIndentWidth - column % kIndentWidth : space == kIdeographicSpace ? 2 : int(space.isSpace());
    }
    const int width = column - startColumn, tabs = usesTabs ? width / kIndentWidth : 0;
    return QString(tabs, u'\t') + QString(width - tabs * kIndentWidth, u' ') + line.sliced(length);
}

bool isIndentedWithTabs(const QString &code)
{
    const QStringList lines = code.split(u'\n');
    const QList<LineStart> starts = pythonLineStarts(code);
    QString firstCharacters;
    for (qsizetype i = 0; i < lines.size(); ++i)
        firstCharacters += lines[i].left(starts[i] == LineStart::Statement ? 1 : 0);
    return firstCharacters.contains(u'\t') && !firstCharacters.contains(u' ');
}

/// A selection that ends at the start of a line does not include that line.
template<typename Edit>
void editSelectedLines(QTextCursor cursor, Edit edit)
{
    const QTextDocument &document = *cursor.document();
    const int first = document.findBlock(cursor.selectionStart()).blockNumber();
    const int last = document.findBlock(cursor.selectionEnd() - (cursor.hasSelection() ? 1 : 0)).blockNumber();
    cursor.beginEditBlock();
    for (int line = first; line <= last; ++line) {
        QTextCursor start(document.findBlockByNumber(line));
        edit(start, start.block().text());
    }
    cursor.endEditBlock();
}

} // namespace

void insertIndentedLine(QTextCursor &cursor)
{
    static const QRegularExpression opens(QStringLiteral(R"(^[^#]*[:(\[{]\s*(#.*)?$)"));
    static const QRegularExpression leaves(QStringLiteral(R"(^\s*(return|raise|pass|break|continue)\b)"));
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    const QString before = cursor.block().text().left(cursor.positionInBlock());
    QString indentation = leadingSpace(statementStart(cursor.block(), before));
    if (before.contains(opens))
        indentation += oneLevelFor(before);
    else if (before.contains(leaves) && before.count(u'(') == before.count(u')'))
        indentation.chop(lastLevelLength(indentation));
    cursor.insertText(u'\n' + indentation);
    cursor.endEditBlock();
}

void indentAt(QTextCursor &cursor)
{
    if (!cursor.hasSelection())
        return cursor.insertText(oneLevelFor(cursor.block().text()).left(kIndentWidth - cursor.positionInBlock() % kIndentWidth));
    editSelectedLines(cursor, [](QTextCursor &start, const QString &line) {
        if (!line.isEmpty())
            start.insertText(oneLevelFor(line));
    });
}

void unindentAt(const QTextCursor &cursor)
{
    editSelectedLines(cursor, [](QTextCursor &start, const QString &line) {
        const int length = line.startsWith(u'\t') ? 1 : int(leadingSpace(line).left(kIndentWidth).size());
        start.setPosition(start.position() + length, QTextCursor::KeepAnchor);
        start.removeSelectedText();
    });
}

bool deleteIndentBefore(QTextCursor &cursor)
{
    const QString before = cursor.block().text().left(cursor.positionInBlock());
    if (cursor.hasSelection() || before.isEmpty() || before != leadingSpace(before))
        return false;
    cursor.setPosition(cursor.position() - lastLevelLength(before), QTextCursor::KeepAnchor);
    cursor.removeSelectedText();
    return true;
}

void insertPastedCode(QTextCursor &cursor, const QString &text)
{
    static const QRegularExpression lineBreak(QStringLiteral("\r\n?|\n"));
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    const QString code = cursor.document()->toPlainText(), before = cursor.block().text().left(cursor.positionInBlock());
    const bool usesTabs = isIndentedWithTabs(code);
    QStringList lines = text.split(lineBreak);
    const QList<LineStart> starts = pythonLineStarts(code.left(cursor.position()) + lines.join(u'\n')).last(lines.size());
    for (qsizetype i = before.trimmed().isEmpty() ? 0 : 1; i < lines.size(); ++i) {
        if (starts[i] != LineStart::String)
            lines[i] = withPlainIndentation(lines[i], i == 0 ? int(before.count(u' ')) : 0, usesTabs);
    }
    cursor.insertText(lines.join(u'\n'));
    cursor.endEditBlock();
}

} // namespace retrylab

#include "pages/coding/editor/codeeditor.h"
#include "support/testprogram.h"

#include <QTest>
#include <QTextBlock>

using namespace retrylab;

/// How the editor lays out and scrolls its text. tst_codingpage covers editing.
class TestCodeEditor : public QObject
{
    Q_OBJECT

    static QRect placeOf(const CodeEditor &editor, int line, int column)
    {
        QTextCursor cursor(editor.document()->findBlockByNumber(line - 1));
        cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::MoveAnchor, column);
        return editor.cursorRect(cursor);
    }

private Q_SLOTS:
    void koreanLinesAreIndentedLikeOthers()
    {
        CodeEditor editor;
        editor.setPlainText("        # comment\n        # 주석\n        작업 = 1\n");
        editor.show();
        QCOMPARE(placeOf(editor, 2, 8).left(), placeOf(editor, 1, 8).left());
        QCOMPARE(placeOf(editor, 3, 8).left(), placeOf(editor, 1, 8).left());
    }

    void aReadOnlyViewKeepsItsMarkInSightWhenItShrinks()
    {
        CodeEditor editor;
        editor.setReadOnly(true);
        editor.resize(400, 600);
        editor.show();
        editor.setPlainText(QString("pass\n").repeated(100));
        editor.setMarks({{60, LineMark::Kind::Fault}});
        editor.resize(400, 200);
        QVERIFY(editor.viewport()->rect().contains(placeOf(editor, 60, 0)));
    }
};

RETRYLAB_TEST(TestCodeEditor)
#include "tst_codeeditor.moc"

#include "pages/coding/editor/codeeditor.h"
#include "support/testprogram.h"
#include "ui/widgets/contrast.h"
#include "widgets/theme.h"

#include <QTest>
#include <QTextBlock>
#include <QInputMethodEvent>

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

    void aSyllableThatIsBeingComposedIsReadable_data()
    {
        QTest::addColumn<bool>("isDark");
        QTest::addColumn<QString>("line");
        for (const char *line : {"# comment ", "text = 'string ", "name = "}) {
            QTest::addRow("light %s", line) << false << line;
            QTest::addRow("dark %s", line) << true << line;
        }
    }
    void aSyllableThatIsBeingComposedIsReadable()
    {
        QFETCH(bool, isDark);
        QFETCH(QString, line);
        CodeEditor editor;
        editor.setPalette(schemePalette(isDark ? Scheme::Dark : Scheme::Light));
        editor.setPlainText(line);
        editor.moveCursor(QTextCursor::End);
        editor.show();
        QTextCharFormat fcitx;
        fcitx.setUnderlineStyle(QTextCharFormat::DashUnderline);
        fcitx.setBackground(editor.palette().highlight());
        fcitx.setForeground(editor.palette().highlightedText());
        QInputMethodEvent composing("한", {{QInputMethodEvent::TextFormat, 0, 1, fcitx}, {QInputMethodEvent::Cursor, 1, 1}});
        QCoreApplication::sendEvent(&editor, &composing);
        QVERIFY(editor.isComposing());

        QTextCharFormat shown;
        shown.setForeground(editor.palette().text());
        for (const QTextLayout::FormatRange &range : editor.document()->firstBlock().layout()->formats()) {
            if (range.start <= line.size() && line.size() < range.start + range.length)
                shown.merge(range.format);
        }
        QCOMPARE(shown.underlineStyle(), QTextCharFormat::DashUnderline);
        const double ratio = contrast(shown.foreground().color(), shown.background().color());
        QVERIFY2(ratio >= 4.5, qPrintable(QString::number(ratio)));

        QInputMethodEvent committing;
        committing.setCommitString("한");
        QCoreApplication::sendEvent(&editor, &committing);
        QCOMPARE(editor.code(), line + "한");
    }

    void aKillIsMarkedAboveTheLineThatItPrecedes()
    {
        CodeEditor editor;
        editor.resize(400, 200);
        editor.show();
        editor.setPlainText(QString("pass\n").repeated(100));
        editor.moveCursor(QTextCursor::End); // So that it scrolls up to the mark.
        editor.setMarks({{60, LineMark::Kind::Fault, "✕ killed before line 60", false, true}});
        const QImage picture = editor.viewport()->grab().toImage();
        const auto isRed = [&](int y) {
            return picture.pixelColor(picture.width() - 8, y) == colorsOf(editor.palette()).badFill;
        };
        const QRect above = placeOf(editor, 59, 0), line = placeOf(editor, 60, 0);
        QVERIFY(above.top() >= 0 && line.bottom() < picture.height() && line.top() - above.bottom() >= line.height());
        QVERIFY(isRed((above.bottom() + line.top()) / 2));
        for (const QRect &code : {above, line, placeOf(editor, 61, 0)})
            QVERIFY(!isRed(code.center().y()));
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

#include "export/figurefile.h"
#include "export/textprobe.h"
#include "support/testprogram.h"
#include "views/steps/steplistview.h"

#include <QAccessible>
#include <QHelpEvent>
#include <QSignalSpy>
#include <QToolTip>

using namespace retrylab;

/// The shared step list, with steps that come from no design. The Lab's suites cover its use for kill points.
class TestStepListView : public QObject
{
    Q_OBJECT

    using NoteStyle = StepList::Note::Style;
    using Mark = StepList::CutPoint::Mark;

    /// Two sections. Some steps have no cut point between them.
    static StepList fileOperations()
    {
        return {
            {{.steps = {{"write the journal", "Copies the old pages."},
                        {"fsync the journal", {}, {"FULL"}},
                        {"write four new pages to the database file"},
                        {"delete the journal"}},
              .boxes = {{1, 2}},
              .cutPoints = {{1, "first point", {"once", NoteStyle::Good}},
                            {3, "second point", {"corrupt", NoteStyle::Bad}, Mark::Here},
                            {4, "third point", {"predict", NoteStyle::Link}}}},
             {.title = "Checkpoint", .steps = {{"copy the WAL"}}, .cutPoints = {{0, "fourth point", {"lost", NoteStyle::Bad}}}}}};
    }

    static StepList withOnly(bool boxes, bool cutPoints, bool stepNotes)
    {
        StepList list = fileOperations();
        for (StepList::Section &section : list.sections) {
            section.boxes = boxes ? section.boxes : QList<StepList::Box>();
            section.cutPoints = cutPoints ? section.cutPoints : QList<StepList::CutPoint>();
            for (StepList::Step &step : section.steps)
                step.note = stepNotes ? step.note : StepList::Note();
        }
        return list;
    }

    static Figure figureOf(const StepList &list, Scheme scheme)
    {
        const FigureLook look(scheme);
        auto view = std::make_unique<StepListView>();
        look.dress(*view);
        view->setList(list);
        const int width = view->sizeHint().width();
        return {std::make_unique<PanelBlock>(look, std::move(view)), qreal(width), scheme};
    }

    using Boxes = QHash<QString, QRectF>;

    static Boxes textsOf(const Figure &figure)
    {
        Boxes boxes;
        const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        for (const TextProbe::Word &word : probe->words())
            boxes.insert(word.text, word.box);
        return boxes;
    }

    static bool hasColour(const QImage &image, int firstRow, int lastRow, const QColor &colour)
    {
        for (int y = firstRow; y <= lastRow; ++y) {
            for (int x = 0; x < image.width(); ++x) {
                if (image.pixelColor(x, y) == colour)
                    return true;
            }
        }
        return false;
    }

private Q_SLOTS:
    void aFigureShowsEveryTextInOrder_data()
    {
        QTest::addColumn<bool>("cutPoints");
        QTest::addColumn<bool>("stepNotes");
        QTest::addColumn<QStringList>("fromTheTop");
        const QString pages = "write four new pages to the database file";
        QTest::newRow("only steps") << false << false << QStringList{"write the journal",  "fsync the journal", pages,
                                                                     "delete the journal", "Checkpoint",        "copy the WAL"};
        QTest::newRow("notes beside steps") << false << true
                                            << QStringList{"write the journal",  "fsync the journal", "FULL",        pages,
                                                           "delete the journal", "Checkpoint",        "copy the WAL"};
        QTest::newRow("everything") << true << true
                                    << QStringList{
                                           "write the journal",  "once",    "fsync the journal", "FULL", pages,         "corrupt",
                                           "delete the journal", "predict", "Checkpoint",        "lost", "copy the WAL"};
    }

    void aFigureShowsEveryTextInOrder()
    {
        QFETCH(bool, cutPoints);
        QFETCH(bool, stepNotes);
        QFETCH(QStringList, fromTheTop);
        const Figure figure = figureOf(withOnly(true, cutPoints, stepNotes), Scheme::Light);
        const Boxes boxes = textsOf(figure);
        QCOMPARE(boxes.size(), fromTheTop.size());
        QList<QRectF> earlier;
        for (const QString &text : fromTheTop) {
            QVERIFY2(boxes.contains(text), qPrintable(text));
            const QRectF box = boxes[text];
            QVERIFY2(QRectF({}, figure.size()).contains(box), qPrintable(text));
            QVERIFY2(earlier.isEmpty() || box.center().y() > earlier.last().center().y() - 2, qPrintable(text));
            QVERIFY2(std::ranges::none_of(earlier, [&box](const QRectF &other) { return other.intersects(box); }),
                     qPrintable(text));
            earlier << box;
        }
        for (const QString &format : figureFormats())
            QVERIFY2(bool(figureData(figure, format, 1)), qPrintable(format));
    }

    void boxesAndMarksHaveTheFiguresColours()
    {
        for (const Scheme scheme : {Scheme::Light, Scheme::Dark}) {
            const FigureLook look(scheme);
            const Colors &colors = look.colors();
            const Figure figure = figureOf(fileOperations(), scheme);
            const QImage image = figureImage(figure, 1);
            const Boxes boxes = textsOf(figure);
            const auto rowHas = [&](const QString &text, const QColor &colour) {
                const int y = qRound(boxes.value(text).center().y());
                return hasColour(image, y - 2, y + 2, colour);
            };
            QVERIFY(!rowHas("write the journal", colors.transactionFill));
            QVERIFY(rowHas("fsync the journal", colors.transactionFill));
            QVERIFY(rowHas("write four new pages to the database file", colors.transactionFill));
            QVERIFY(!rowHas("delete the journal", colors.transactionFill));
            QVERIFY(rowHas("corrupt", colors.bad));
            QVERIFY(!rowHas("once", colors.bad));

            const QImage plain = figureImage(figureOf(withOnly(false, false, false), scheme), 1);
            QVERIFY(!hasColour(plain, 0, plain.height() - 1, colors.transactionFill));
            QVERIFY(!hasColour(plain, 0, plain.height() - 1, colors.bad));
        }
    }

    void mouseAndKeysPickCutPoints()
    {
        StepListView view;
        view.setList(fileOperations(), 1);
        view.resize(view.sizeHint());
        QSignalSpy picked(&view, &StepListView::pointPicked), activated(&view, &StepListView::linkActivated);
        const auto take = [](QSignalSpy &spy) { return spy.size() == 1 ? spy.takeFirst().constFirst().toInt() : -1; };
        for (int point = 0; point < 4; ++point) {
            QTest::mouseClick(&view, Qt::LeftButton, {}, view.pointCentre(point));
            QCOMPARE(take(picked), point);
            QVERIFY(activated.isEmpty());
            QTest::mouseClick(&view, Qt::LeftButton, {}, view.noteRect(point).center());
            QCOMPARE(take(picked), point);
            QCOMPARE(take(activated), point == 2 ? 2 : -1);
        }
        QTest::mouseClick(&view, Qt::LeftButton, {}, (view.pointCentre(0) + view.pointCentre(1)) / 2); // Between two steps.
        QVERIFY(picked.isEmpty());

        const QList<std::pair<Qt::Key, int>> moves{{Qt::Key_Up, 0}, {Qt::Key_Down, 2}, {Qt::Key_Home, 0}, {Qt::Key_End, 3}};
        for (const auto &[key, point] : moves) {
            QTest::keyClick(&view, key);
            QCOMPARE(take(picked), point);
        }
        QTest::keyClick(&view, Qt::Key_Return);
        QVERIFY(activated.isEmpty());
        view.setList(fileOperations(), 2);
        QTest::keyClick(&view, Qt::Key_Return);
        QCOMPARE(take(activated), 2);
    }

    void withoutCutPointsNothingIsPicked()
    {
        for (const StepList &list : {withOnly(true, false, true), StepList()}) {
            StepListView view;
            view.setList(list);
            view.resize(200, 200);
            const QSignalSpy picked(&view, &StepListView::pointPicked);
            for (int y = 0; y < view.height(); y += 5)
                QTest::mouseClick(&view, Qt::LeftButton, {}, {10, y});
            QTest::keyClick(&view, Qt::Key_End);
            QVERIFY(picked.isEmpty());
            QCOMPARE(view.focusPolicy(), Qt::NoFocus);
            QVERIFY(!view.grab().isNull());
        }
    }

    void toolTipsAndScreenReadersGetTheTexts()
    {
        StepListView view;
        view.setList(fileOperations());
        view.resize(view.sizeHint());
        view.show();
        const auto toolTipAt = [&view](const QPoint &position) {
            QHelpEvent help(QEvent::ToolTip, position, view.mapToGlobal(position));
            QCoreApplication::sendEvent(&view, &help);
            return QToolTip::text();
        };
        QCOMPARE(toolTipAt({view.width() / 2, view.pointCentre(0).y() / 2}), "Copies the old pages.");
        QCOMPARE(toolTipAt(view.pointCentre(3)), "fourth point");

        const QAccessibleInterface *list = QAccessible::queryAccessibleInterface(&view);
        QCOMPARE(list->childCount(), 4);
        QCOMPARE(list->child(1)->text(QAccessible::Name), "second point");
        view.setList(withOnly(true, false, true));
        QCOMPARE(list->childCount(), 5);
        QCOMPARE(list->child(1)->text(QAccessible::Name), "fsync the journal: FULL");
    }
};

RETRYLAB_TEST(TestStepListView)
#include "tst_steplistview.moc"

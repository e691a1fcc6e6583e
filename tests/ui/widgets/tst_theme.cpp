#include "widgets/theme.h"
#include "support/testprogram.h"
#include "ui/widgets/contrast.h"

#include <QApplication>
#include <QPalette>
#include <QTest>

#include <array>
#include <cmath>

using namespace retrylab;

namespace {

using Vector = std::array<double, 3>;

using Matrix = std::array<Vector, 3>;
constexpr Matrix kUsual{{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}};
/// Machado, Oliveira and Fernandes 2009, severity 1: in linear RGB.
constexpr Matrix kProtanopia{{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}};
constexpr Matrix kDeuteranopia{{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}};

/// CIE L*a*b* of what such an eye sees.
Vector seen(const QColor &color, const Matrix &eye)
{
    const Vector c = linearRgb(color);
    Vector s{};
    for (std::size_t i = 0; i < 3; ++i)
        s[i] = std::clamp(eye[i][0] * c[0] + eye[i][1] * c[1] + eye[i][2] * c[2], 0.0, 1.0);
    const auto f = [](double t) { return t > 0.008856 ? std::cbrt(t) : 7.787 * t + 16.0 / 116; };
    const double x = f((0.4124 * s[0] + 0.3576 * s[1] + 0.1805 * s[2]) / 0.95047);
    const double y = f(0.2126 * s[0] + 0.7152 * s[1] + 0.0722 * s[2]);
    const double z = f((0.0193 * s[0] + 0.1192 * s[1] + 0.9505 * s[2]) / 1.08883);
    return {116 * y - 16, 500 * (x - y), 200 * (y - z)};
}

double difference(const QColor &a, const QColor &b, const Matrix &eye)
{
    const Vector p = seen(a, eye), q = seen(b, eye);
    return std::hypot(p[0] - q[0], p[1] - q[1], p[2] - q[2]);
}

} // namespace

/// Colours that can be read, and told apart by eyes that lack a kind of cone.
class TestTheme : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() // For every test.
    {
        QTest::addColumn<Scheme>("scheme");
        QTest::newRow("light") << Scheme::Light;
        QTest::newRow("dark") << Scheme::Dark;
    }
    void init()
    {
        QFETCH_GLOBAL(Scheme, scheme);
        applyScheme(scheme);
    }

    void everyTextCanBeRead()
    {
        const QPalette p = QApplication::palette();
        const Colors &c = colorsOf(p);
        const QColor window = p.color(QPalette::Window), button = p.color(QPalette::Button);
        const std::initializer_list<std::tuple<const char *, QColor, QList<QColor>>> texts{
            {"text", c.text, {c.base, window, button, c.transactionFill, c.goodFill, c.badFill, c.warnFill, p.color(QPalette::AlternateBase)}},
            {"dim", c.dim, {c.base, window, button}},
            {"ghost", c.ghost, {c.base, window}},
            {"transaction", c.transaction, {c.base, window, c.transactionFill}},
            {"good", c.good, {c.base, window, c.goodFill}},
            {"bad", c.bad, {c.base, window, c.badFill}},
            {"warn", c.warn, {c.base, window, c.warnFill}},
            {"chosen", p.color(QPalette::HighlightedText), {p.color(QPalette::Highlight)}},
            {"link", p.color(QPalette::Link), {c.base, window}},
            {"placeholder", p.color(QPalette::PlaceholderText), {c.base}},
            {"tooltip", p.color(QPalette::ToolTipText), {p.color(QPalette::ToolTipBase)}},
        };
        for (const auto &[name, ink, papers] : texts) {
            for (const QColor &paper : papers)
                QVERIFY2(contrast(ink, paper) >= 4.5, qPrintable(QString("%1 on %2: %3").arg(name, paper.name()).arg(contrast(ink, paper))));
        }
    }

    /// The ring round what has the focus (WCAG: 3 to 1 is enough for what is no text).
    void focusCanBeSeen()
    {
        const QPalette p = QApplication::palette();
        for (const auto paper : {QPalette::Base, QPalette::Window})
            QVERIFY2(contrast(p.color(QPalette::Highlight), p.color(paper)) >= 3, qPrintable(p.color(paper).name()));
    }

    /// Who has chosen such colours for the whole desktop needs them.
    void highContrastOfTheDesktopStays()
    {
        for (const auto &[paper, ink] : {std::pair(Qt::black, Qt::white), std::pair(Qt::white, Qt::black), std::pair(Qt::black, Qt::yellow)}) {
            QPalette desktop(ink, paper, paper, paper, paper, ink, paper);
            desktop.setColor(QPalette::Highlight, Qt::cyan);
            const QPalette p = systemPalette(desktop);
            for (const auto role : {QPalette::Window, QPalette::WindowText, QPalette::Base, QPalette::Text, QPalette::Button, QPalette::Highlight})
                QCOMPARE(p.color(role), desktop.color(role));
            const Colors &c = colorsOf(p);
            QCOMPARE(c.text, QColor(ink));
            QCOMPARE(c.base, QColor(paper));
            for (const QColor &meaning : {c.good, c.bad, c.warn, c.transaction})
                QVERIFY(contrast(meaning, c.base) >= 7);
        }
        QVERIFY(systemPalette(QPalette(Qt::black, QColor(0xefefef))) == schemePalette(Scheme::Light));
    }

    /// Shapes and words tell too; but a colour that says "bad" must not look like one that says "good".
    void meaningsDifferForEveryEye()
    {
        const QPalette p = QApplication::palette();
        const Colors &c = colorsOf(p);
        const QList<QColor> meanings{c.transaction, c.good, c.bad, c.warn};
        for (const auto &[name, eye] : {std::pair("usual", kUsual), std::pair("protanopia", kProtanopia), std::pair("deuteranopia", kDeuteranopia)}) {
            for (int i = 0; i < meanings.size(); ++i) {
                for (int j = 0; j < i; ++j) {
                    const double d = difference(meanings[i], meanings[j], eye);
                    QVERIFY2(d >= 20, qPrintable(QString("%1: %2 and %3 differ by %4").arg(name, meanings[i].name(), meanings[j].name()).arg(d)));
                }
            }
        }
    }

    /// The measure itself: black on white is 21, and a red and a green that deuteranopes are known to mix up are near.
    void theMeasureIsRight()
    {
        QCOMPARE(qRound(contrast(Qt::black, Qt::white) * 10), 210);
        QCOMPARE(qRound(contrast(QColor(0x767676), Qt::white) * 100), 454); // The usual example of just enough.
        const QColor red(0xb3261e), brown(0x8a5a00);
        QVERIFY(difference(red, brown, kUsual) > 40 && difference(red, brown, kDeuteranopia) < 8);
    }
};

RETRYLAB_TEST(TestTheme)
#include "tst_theme.moc"

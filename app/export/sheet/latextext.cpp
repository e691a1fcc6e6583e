#include "export/sheet/latextext.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// The sign before a verdict is left out: few fonts of TeX have it, and the word says the same.
QStringList latexWords(const QString &plain)
{
    static const QRegularExpression sign(u"^[○✓✗◐∅‼≠–] "_s);
    QString text = QString::fromUtf8(plain.toUtf8()).normalized(QString::NormalizationForm_C);
    return text.remove(sign).remove(QChar::ReplacementCharacter).simplified().split(u' ');
}

/// Null for a character that needs no command. After a row's end, [ and * would be its arguments.
QString latexCommand(char32_t character)
{
    static const QHash<char32_t, QString> commands{{U'\\', u"\\textbackslash{}"_s},
                                                   {U'~', u"\\textasciitilde{}"_s},
                                                   {U'^', u"\\textasciicircum{}"_s},
                                                   {U'`', u"\\textasciigrave{}"_s},
                                                   {U'\'', u"\\textquotesingle{}"_s},
                                                   {U'"', u"\\texttt{\\char34}"_s},
                                                   {U'{', u"\\{"_s},
                                                   {U'}', u"\\}"_s},
                                                   {U'$', u"\\$"_s},
                                                   {U'&', u"\\&"_s},
                                                   {U'#', u"\\#"_s},
                                                   {U'_', u"\\_"_s},
                                                   {U'%', u"\\%"_s},
                                                   {U'<', u"$<$"_s},
                                                   {U'>', u"$>$"_s},
                                                   {U'|', u"$|$"_s},
                                                   {U'[', u"{[}"_s},
                                                   {U'*', u"{*}"_s},
                                                   {U'×', u"$\\times$"_s},
                                                   {U'·', u"$\\cdot$"_s},
                                                   {U'→', u"$\\to$"_s},
                                                   {U'≤', u"$\\leq$"_s},
                                                   {U'≠', u"$\\neq$"_s},
                                                   {U'−', u"$-$"_s},
                                                   {U'›', u"$>$"_s},
                                                   {U'✓', u"$\\surd$"_s},
                                                   {U'✗', u"$\\times$"_s},
                                                   {U'∅', u"$\\emptyset$"_s}};
    return commands.value(character);
}

/// Whether pdfLaTeX stops at it in the default font encoding.
bool pdfLatexLacks(char32_t character)
{
    static const QRegularExpression known(u"[ -~£§°±µÀ-ÏÑ-Ýß-ïñ-ýÿ-ăĆ-ďĒ-ėĚ-ĥĨ-ĭİıĹ-ľŁ-ňŌ-ťŨ-űŴ-ž–—‘’“”•…€ㄱ-ㅣ가-힣]"_s);
    return latexCommand(character).isNull() && !known.match(QString::fromUcs4(&character, 1)).hasMatch();
}

QString codePointText(char32_t character)
{
    return u"(U+%1)"_s.arg(QString::number(uint(character), 16).toUpper().rightJustified(4, u'0'));
}

QString latexCharacter(char32_t character)
{
    const QString itself = QString::fromUcs4(&character, 1), command = latexCommand(character);
    if (pdfLatexLacks(character)) // Only XeTeX and LuaTeX have \Uchar.
        return u"\\ifdefined\\Uchar %1\\else%2\\fi{}"_s.arg(itself, codePointText(character));
    return command.isNull() ? itself : command;
}

double latexWordWidth(const QString &word)
{
    // Those of Computer Modern at 8 pt, which is relatively the widest size.
    static constexpr std::array<std::pair<QStringView, double>, 5> classes{{{u"il.,:;![]|’‘", 0.3},
                                                                            {u"fjrstI()-", 0.42},
                                                                            {u"acegoz0123456789/_–?“”", 0.54},
                                                                            {u"bdhknpquvxyJS", 0.6},
                                                                            {u"wABCDEFGHKLNOPQRTUVXYZ+=×", 0.84}}};
    constexpr double widest = 1.1, codePoint = 6;
    double width = 0;
    for (const char32_t character : word.toUcs4()) {
        const auto own = std::ranges::find_if(
            classes, [character](const auto &one) { return one.first.contains(QChar::fromUcs4(character)); });
        if (own != classes.end())
            width += own->second;
        else
            width += pdfLatexLacks(character) ? codePoint : widest;
    }
    return width;
}

} // namespace

QString latexText(const QString &plain, double room)
{
    static const QRegularExpression ligature(u"([-–](?=-)|[!?‘](?=‘)|’(?=’))"_s);
    QStringList words;
    for (const QString &word : latexWords(plain)) {
        QStringList characters;
        for (const char32_t character : word.toUcs4())
            characters << latexCharacter(character);
        words << characters.join(latexWordWidth(word) > room ? u"\\allowbreak{}"_s : QString());
    }
    return words.join(u' ').replace(ligature, u"\\1{}"_s);
}

double latexWidth(const QString &plain)
{
    constexpr double space = 0.48; // After a sentence.
    double width = -space;
    for (const QString &word : latexWords(plain))
        width += space + latexWordWidth(word);
    return width;
}

double widestLatexWord(const QString &plain)
{
    double widest = 0;
    for (const QString &word : latexWords(plain))
        widest = std::max(widest, latexWordWidth(word));
    return widest;
}

} // namespace retrylab

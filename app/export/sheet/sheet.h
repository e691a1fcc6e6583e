#pragma once

#include <QList>
#include <QString>
#include <QTextStream>
#include <QVariant>

#include <optional>

namespace retrylab {

enum class Format { Table, Json, Csv, Markdown, Latex };
std::optional<Format> formatFromWord(QStringView word);
QString formatWords(); ///< "table, json, csv, markdown, latex"

/// A table to print, copy or save. People read "(0, 0)" in one column, machines two numbers in two.
struct Sheet
{
    enum class For { All, People, Machines };
    struct Column
    {
        QString key;   ///< Of CSV and JSON, the same in every language.
        QString title; ///< Of the table and Markdown.
        For audience = For::All;
    };
    QString name; ///< What was run, for JSON.
    QList<Column> columns;
    QList<QVariantList> rows; ///< An invalid value is empty, null in JSON.
    QVariantMap facts;        ///< About the whole run, for JSON.
    QStringList notes;        ///< Below the table, for people.
};

/// Repeats a fact in a new last column for machines, because CSV has no facts.
void appendFactColumn(Sheet &sheet, const QString &key);

/// LaTeX is for the package booktabs; its notes are comments, to take into a caption.
void print(const Sheet &sheet, Format format, QTextStream &out);

/// In Markdown, what people typed: where a sign could begin markup, HTML, a link or an entity, it is told to be itself.
QString markdownText(const QString &plain);

/// For a program that takes what begins with "=" for a formula: there an apostrophe says that it is text.
/// Control characters are replaced as in printableText().
Sheet forSpreadsheet(Sheet sheet);

/// Replaces control characters other than line feeds and tabs, so that a terminal cannot interpret them as commands.
QString printableText(QString text);

/// How many columns of a terminal a text takes: two for each East Asian wide character.
int displayWidth(const QString &text);

} // namespace retrylab

#include "classroom/gradebook/sheetencoding.h"

#include "classroom/gradebook/moodleworksheet.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// The words that would read differently in another likely encoding.
QStringList encodingDependentWords(const QString &text)
{
    // These letters have the same bytes in the Western, Central European and Turkish code pages of Windows.
    static const QRegularExpression dependent(uR"([^\x00-\x7fÁÂÄÇÉËÍÎÓÔÖÚÜßáâäçéëíîóôöúüŠš’])"_s), separator(uR"([\s,()'-]+)"_s);
    return text.split(separator).filter(dependent);
}

QString asciiLettersOf(const QString &name)
{
    static const QRegularExpression other(u"[^a-z]"_s);
    return name.toLower().remove(other);
}

} // namespace

Result<> checkGuessedEncoding(const Gradebook &book, const QList<Submission> &submissions, const QList<StudentMatch> &matches)
{
    if (book.table.guessedEncoding().isEmpty())
        return Done{};
    // Chinese and Japanese can decode as Hangul, but not as these common family names or as Moodle's words.
    static const QRegularExpression korean(uR"(\A(?:[김이박최정강조윤장임한오서신권황안송]|참[가여]자))"_s);
    QString downloaded;
    for (const Submission &submission : submissions)
        downloaded += submission.student + u'/';
    const auto isConfirmed = [&downloaded](const QString &word) {
        return word.contains(korean) || (word.size() > 1 && downloaded.contains(word, Qt::CaseInsensitive));
    };
    const auto error = [&book](qsizetype row, const QString &name) {
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("The sheet is not in UTF-8, and its encoding is uncertain: as %1, row %2 reads “%3”. "
                                     "Download it again. If you edit it, save it as CSV UTF-8.")
                         .arg(book.table.guessedEncoding(), QString::number(row + 1), inOneLine(name)),
                     {}};
    };
    const qsizetype nameColumn = book.platform == LearningPlatform::Moodle ? moodleNameColumn(book) : -1;
    std::optional<Error> doubt;
    bool hasConfirmation = false;
    for (qsizetype index = 0; index < matches.size(); ++index) {
        const Gradebook::Student &student = book.students[index];
        const QString name = nameColumn < 0 ? student.name : book.table.cell(student.row, nameColumn);
        const QString &other = matches[index].otherName;
        if (const QString letters = asciiLettersOf(name);
            !other.isEmpty() && !letters.isEmpty() && letters == asciiLettersOf(other))
            return error(student.row, name);
        const QStringList words = encodingDependentWords(name);
        hasConfirmation |= std::ranges::any_of(words, isConfirmed) ||
                           book.table.cell(student.row, book.idColumn).contains(korean);
        if (!words.isEmpty() && !doubt)
            doubt = error(student.row, name);
    }
    if (doubt && !hasConfirmation)
        return *doubt;
    return Done{};
}

} // namespace retrylab

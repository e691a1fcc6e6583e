#pragma once

#include <QByteArray>
#include <QByteArrayList>

namespace retrylab {

/// With the columns and quoting of Moodle's exporter. The grades of participants 7, 8 and 9 are %1, %2 and %3.
inline const char *const
    kMoodleWorksheet = "\xEF\xBB\xBF"
                       "Identifier,\"Full name\",\"ID number\",Status,Grade,\"Maximum Grade\",\"Grade can be changed\","
                       "\"Last modified (grade)\",\"Feedback comments\"\n"
                       "\"Participant 7\",\"Ada L\",8,\"Submitted for grading\",%1,20.00,Yes,-,\"=1, \"\"two\"\"\r\nlines\"\n"
                       "\"Participant 8\",\"Ben K\",9,\"Submitted for grading\",%2,20.00,Yes,-,\n"
                       "\"Participant 9\",김하늘,7,\"No submission\",%3,20.00,Yes,-,\n";

/// The columns of that worksheet that its copy keeps.
inline const char
    *const kMoodleCopy = "\xEF\xBB\xBF"
                         "Identifier,\"Full name\",\"ID number\",Status,Grade,\"Maximum Grade\",\"Last modified (grade)\"\n"
                         "\"Participant 7\",\"Ada L\",8,\"Submitted for grading\",%1,20.00,-\n"
                         "\"Participant 8\",\"Ben K\",9,\"Submitted for grading\",%2,20.00,-\n"
                         "\"Participant 9\",김하늘,7,\"No submission\",%3,20.00,-\n";

/// With the rows of Canvas's exporter. In the column "Handler (502)", users 7, 8 and 9 have %1, %2 and %3.
inline const char
    *const kCanvasExport = "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (501),Handler (502),Current Score (2026)\n"
                           ",,,,,,Manual Posting,\n"
                           "    Points Possible,,,,,10.00,30.00,(read only)\n"
                           "\"L, Ada\",7,8,ada,A,9.00,%1,90.00\n"
                           "\"K, Ben\",8,9,ben,A,EX,%2,\n"
                           "\"김, 하늘\",9,7,kim,B,,%3,\n";

/// What is left of that export in the copy for "Handler (502)".
inline const char *const kCanvasCopy = "Student,ID,SIS User ID,SIS Login ID,Section,Handler (502)\n"
                                       ",,,,,Manual Posting\n"
                                       "    Points Possible,,,,,30.00\n"
                                       "\"L, Ada\",7,8,ada,A,%1\n"
                                       "\"K, Ben\",8,9,ben,A,%2\n"
                                       "\"김, 하늘\",9,7,kim,B,%3\n";

inline QByteArray sheetWith(const char *sheet, const char *first = "", const char *second = "", const char *third = "")
{
    return QByteArray(sheet).replace("%1", first).replace("%2", second).replace("%3", third);
}

/// Like sheetWith(), without the rows that get no score.
inline QByteArray copyWith(const char *copy, const char *first = "", const char *second = "", const char *third = "")
{
    const auto marked = [](const char *score) { return *score ? score : "absent"; };
    QByteArrayList rows = sheetWith(copy, marked(first), marked(second), marked(third)).split('\n');
    rows.removeIf([](const QByteArray &row) { return row.contains("absent"); });
    return rows.join('\n');
}

} // namespace retrylab

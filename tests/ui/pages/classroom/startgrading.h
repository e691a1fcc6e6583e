#pragma once

#include <QMessageBox>
#include <QPushButton>
#include <QTest>

namespace retrylab {

/// Presses a button that grades, and agrees if the window asks, as it does without Landlock or before it replaces results.
inline void startGradingIn(const QWidget &window, const char *button = "gradePrograms")
{
    QTest::mouseClick(window.findChild<QPushButton *>(button), Qt::LeftButton);
    if (auto *agree = window.findChild<QPushButton *>("confirmGrading"))
        QTest::mouseClick(agree, Qt::LeftButton);
    QTRY_VERIFY(!window.findChild<QMessageBox *>());
}

} // namespace retrylab

// Run by dependencies.cmake: checks that Qt's driver uses the SQLite library that the app links.

#include <QCoreApplication>
#include <QSqlDatabase>

#include <sqlite3.h>

int main(int argc, char **argv)
{
    constexpr int kNoDriver = 10, kPrivateCopy = 11;
    const QCoreApplication application(argc, argv);
    QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"));
    if (!database.isValid())
        return kNoDriver;
    static sqlite3_vfs vfs = *sqlite3_vfs_find(nullptr);
    vfs.zName = "probe";
    sqlite3_vfs_register(&vfs, 0);
    database.setConnectOptions(QStringLiteral("QSQLITE_OPEN_URI"));
    database.setDatabaseName(QStringLiteral("file::memory:?vfs=probe"));
    return database.open() ? 0 : kPrivateCopy;
}

# Headers that most unity groups of a target read anyway. Parsing them is about half of a group's compile time. A change to one
# rebuilds the whole target, so list no header that only a few groups need. The dev preset precompiles nothing.
set(RETRYLAB_COMMON_HEADERS
    <support/base/assertions.h> # Before any of Qt's.
    <QCoreApplication> <QDir> <QElapsedTimer> <QJsonArray> <QJsonDocument> <QLocale> <QProcess> <QRegularExpression>
    <QTemporaryDir> <QTextStream> <QTimer> <stop_token> <model/history/moment.h>)
set(RETRYLAB_FEATURE_HEADERS
    <export/runfile/runfile.h> <export/sheet/sheet.h> <narration/headline.h>
    <simulation/search/attack.h> <simulation/search/chaos.h> <simulation/search/levelgrid.h> <storage/durability/leveltable.h>)
set(RETRYLAB_WIDGET_HEADERS
    <QAccessible> <QApplication> <QBoxLayout> <QComboBox> <QDialog> <QHeaderView> <QKeyEvent> <QLabel> <QMenu> <QPainter>
    <QPainterPath> <QPushButton> <QSettings> <QStyledItemDelegate> <QTableView> <QTextEdit> <QToolButton>
    <session/backgroundtask.h> <widgets/theme.h>)

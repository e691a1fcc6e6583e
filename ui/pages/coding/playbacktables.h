#pragma once

#include <QWidget>

class QLabel;
class QTableWidget;

namespace retrylab {

class ElidedLabel;
struct Playback;

/// The committed rows of a program's tables at one position of a Playback.
class PlaybackTables : public QWidget
{
    Q_OBJECT
public:
    PlaybackTables();

    void showPosition(const Playback &playback, int position);

private:
    struct Panel
    {
        QWidget *frame;
        ElidedLabel *title;
        QTableWidget *rows;
    };
    void fill(const Panel &panel, const QString &name, const Playback &playback, int position);

    QList<Panel> m_panels;
    QLabel *m_corrupt;
};

} // namespace retrylab

#pragma once

#include "views/timeline/runpicture.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// Shows the overview of a RunPicture: the grid of traffic, or the cells above a trace.
class OverviewView final : public QWidget, public AccessibleItemList
{
    Q_OBJECT

public:
    /// The picture must outlive the view. Call refresh() when it has changed.
    explicit OverviewView(const RunPicture &picture);

    void refresh();
    /// `requests` is the number that a presented run is expected to have, or 0.
    void setPresented(bool isPresented, qsizetype requests);
    /// Forgets the height that the run has needed so far, which otherwise never shrinks.
    void resetHeight();
    /// Above a trace, it is at least as high as this picture needs.
    void reserveHeight(const RunPicture &picture);

    const Scene &scene() const;
    QPointF mapFromScene(const QPointF &point) const { return origin() + point * scene().scale; }

    /// The items are the counts of the run, and then each request.
    int itemCount() const override;
    int currentItem() const override { return m_picture.hasTrace() ? m_picture.tracedRequest() + 1 : 0; }
    QString itemText(int item) const override;
    QRect itemRect(int item) const override;

Q_SIGNALS:
    /// -1 returns to all requests.
    void requestPicked(int request);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QPointF origin() const;
    SceneOptions sceneOptions() const;
    void fitHeight();
    void retranslate();

    const RunPicture &m_picture;
    SceneFont m_font;
    mutable std::optional<Scene> m_scene;
    bool m_isPresented = false;
    qsizetype m_expectedRequests = 0;
    int m_headingHeight = 0;
};

} // namespace retrylab

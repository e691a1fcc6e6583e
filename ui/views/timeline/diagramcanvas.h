#pragma once

#include "diagram/diagramactions.h"
#include "views/timeline/scene.h"

namespace retrylab {

/// A part of the diagram that has a description, and perhaps actions.
struct DiagramTarget
{
    QRectF rect;
    QString name;
    QString description = {};
    QList<DiagramAction> actions = {};
    int clickedAction = -1; ///< -1: a click opens the menu of its actions.
    bool isButton = false;  ///< It repeats one action of the part that it lies on.
};

struct DiagramScene
{
    Scene scene;
    QList<DiagramTarget> targets; ///< From back to front.

    /// The index of the frontmost target at a pixel position, or -1.
    int targetAt(const QPointF &pixel) const;
};

/// The box of a client, a process or a service. A low box leaves out the note, and then joins the title and the status.
struct DiagramCard
{
    QRectF rect;
    Tone tone = Tone::Plain;
    QStringList titles = {}; ///< From the longest to the shortest.
    QString status = {}, note = {};
    QList<DiagramRow> rows = {};
    bool areRowsStruck = false;
    bool hasPadlock = false;
    bool isSelected = false, isLink = false;
    QList<DiagramAction> buttons = {};
};

struct DiagramText
{
    QString text;
    Tone tone = Tone::Plain;
    bool isBold = false;
    qreal scale = 1; ///< It shrinks a little, and is then shortened, until it fits.
};

/// Adds the elements that the large and the folded diagram are made of.
class DiagramCanvas
{
public:
    /// The font must outlive the object.
    DiagramCanvas(const SceneFont &font, QSizeF pixels, qreal scale);

    const SceneFont &font() const { return m_font; }
    QSizeF size() const { return m_result.scene.size; }
    const DiagramScene &result() const { return m_result; }

    SceneShape &add(const SceneShape &shape) { return m_result.scene.shapes.emplaceBack(shape); }
    void addTarget(const DiagramTarget &target) { m_result.targets << target; }
    /// On one line, centred vertically in `area`.
    void addText(const DiagramText &text, const QRectF &area, Qt::Alignment alignment = Qt::AlignLeft);
    /// As many lines as fit, from the top of `area`.
    void addWrappedText(const DiagramText &text, const QRectF &area, Qt::Alignment alignment = Qt::AlignLeft);
    /// Takes its room from the right end of `line`.
    void addButton(const DiagramAction &action, QRectF &line);
    SceneShape chip(DiagramRow row, const QPointF &centre) const;
    /// Call addTarget() for the whole card first, so that its buttons lie on it.
    void addCard(const DiagramCard &card);

private:
    void addChips(const DiagramCard &card, QRectF line);
    void addBlankChips(const DiagramCard &card, QRectF &line);
    void addCardBody(const DiagramCard &card, QRectF area, int lines);

    const SceneFont &m_font;
    qreal m_em;
    DiagramScene m_result;
};

} // namespace retrylab

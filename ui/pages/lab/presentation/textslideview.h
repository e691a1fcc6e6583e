#pragma once

#include <QWidget>

class QLabel;

namespace retrylab {

class FittedLabel;
class GuaranteePanel;

/// A slide with a title and plain text, as large as the room allows.
class TextSlideView : public QWidget
{
public:
    explicit TextSlideView(QWidget *parent = nullptr);

    /// The opening slide of a lecture is centred.
    void setSlide(const QString &title, const QString &text, bool isOpening);
    /// The table that the slide can show below its text. Takes ownership.
    void addTable(GuaranteePanel *table);
    bool hasTable() const { return m_table != nullptr; }
    void setTableShown(bool shown);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fit();

    FittedLabel *m_title;
    QLabel *m_text;
    GuaranteePanel *m_table = nullptr;
    bool m_isOpening = false;
};

} // namespace retrylab

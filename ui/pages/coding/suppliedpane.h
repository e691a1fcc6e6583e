#pragma once

#include "pages/coding/editor/codeeditor.h"
#include "widgets/card.h"

namespace retrylab {

class ElidedLabel;

/// The read-only handler with a check-then-act race that the Race stage opens with.
class SuppliedPane : public Card
{
    Q_OBJECT

public:
    SuppliedPane();
    CodeEditor &editor() const { return *m_editor; }

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    ElidedLabel *m_title;
    CodeEditor *m_editor;
};

} // namespace retrylab

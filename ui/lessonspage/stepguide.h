#pragma once

#include "design/design.h"
#include "widgets/card.h"

class QLabel;

namespace retrylab {

/// Explains each step of a design. It takes the place of a lesson's results until the lesson has been run.
class StepGuide : public Card
{
    Q_OBJECT
public:
    StepGuide();

    /// Uses the current language, font and palette.
    void setDesign(const Design &design);

private:
    QLabel *m_text;
};

} // namespace retrylab

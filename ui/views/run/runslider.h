#pragma once

#include "widgets/wordslider.h"

#include <QCoreApplication>
#include <QEvent>

namespace retrylab {

/// The position in a run. `words` describes a position for screen readers.
class RunSlider : public WordSlider
{
    Q_DECLARE_TR_FUNCTIONS(retrylab::RunSlider)
public:
    RunSlider(const char *name, std::function<QString(int)> words) : WordSlider(std::move(words))
    {
        setObjectName(QString::fromLatin1(name));
        setRange(0, 0);
        setPageStep(5);
        retranslate();
    }

    /// Emits no signal.
    void showPosition(qsizetype position, qsizetype last)
    {
        const QSignalBlocker blocker(this);
        setMaximum(int(last));
        setValue(int(position));
    }

protected:
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::LanguageChange)
            retranslate();
        WordSlider::changeEvent(event);
    }

private:
    void retranslate()
    {
        setAccessibleName(tr("Rewind"));
        setToolTip(tr("Rewind all panels to any point in the run"));
    }
};

} // namespace retrylab

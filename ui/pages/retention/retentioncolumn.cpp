#include "pages/retention/retentioncolumn.h"

#include "support/i18n/duration.h"
#include "widgets/card.h"
#include "widgets/pagecolumns.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QLineEdit>

#include <utility>

namespace retrylab {

RetentionColumn::RetentionColumn(Qt::Orientation orientation)
    : m_policyTitle(new SectionTitle), m_note(new NoteLabel), m_policy(new SegmentedControl("expiryPolicy", 2))
{
    constexpr std::array names{"askAgainAt", "retryWindow", "keepPeriod"};
    const bool isColumn = orientation == Qt::Vertical;
    auto *fields = new QBoxLayout(isColumn ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight, this);
    fields->setContentsMargins(isColumn ? QMargins(kPageMargin, kPageMargin - 2, kPageMargin, kPageMargin) : QMargins());
    fields->setSpacing(kPageMargin);
    for (const Field field : {RetryField, WindowField, KeepField}) {
        auto *line = m_fields.at(field) = new QLineEdit;
        line->setObjectName(QString::fromLatin1(names.at(field)));
        m_titles.at(field) = new SectionTitle;
        m_titles.at(field)->setBuddy(line);
        addTitledField(*fields, m_titles.at(field), line);
        connect(line, &QLineEdit::textChanged, this, &RetentionColumn::edited);
    }
    addTitledField(*fields, m_policyTitle, m_policy);
    connect(m_policy, &SegmentedControl::picked, this, &RetentionColumn::edited);
    m_note->setWordWrap(true);
    fields->addWidget(m_note);
    m_note->setVisible(isColumn);
    fields->addStretch();
    setSettings({});
    retranslate();
}

/// 0 if the text is not a duration.
qint64 RetentionColumn::secondsIn(Field field) const
{
    return secondsFromText(m_fields.at(field)->text()).value_or(0);
}

std::optional<QString> RetentionColumn::invalidText() const
{
    for (const Field field : {RetryField, WindowField, KeepField}) {
        if (secondsIn(field) == 0)
            return m_fields.at(field)->text();
    }
    return std::nullopt;
}

std::optional<RetentionSettings> RetentionColumn::settings() const
{
    if (invalidText())
        return std::nullopt;
    return RetentionSettings{{secondsIn(KeepField), secondsIn(WindowField), Retention::Policy(m_policy->current())},
                             secondsIn(RetryField)};
}

void RetentionColumn::setSettings(const RetentionSettings &settings)
{
    const QSignalBlocker blocker(this);
    for (const auto &[field, seconds] :
         {std::pair(RetryField, settings.retrySeconds), std::pair(WindowField, settings.periods.windowSeconds),
          std::pair(KeepField, settings.periods.keepSeconds)}) {
        if (secondsIn(field) != seconds)
            m_fields.at(field)->setText(textFromSeconds(seconds));
    }
    m_policy->setCurrent(int(settings.periods.policy));
}

void RetentionColumn::retranslate()
{
    const auto describe = [](QLabel *title, QWidget *field, const QString &name, const QString &toolTip) {
        title->setText(name);
        field->setAccessibleName(name);
        field->setToolTip(toolTip);
    };
    describe(m_titles[RetryField], m_fields[RetryField], tr("Retry after"),
             tr("When the retry is sent. This uses the lab clock, so you do not have to wait."));
    describe(m_titles[WindowField], m_fields[WindowField], tr("Retry window"),
             tr("Retry window: how long a client may keep retrying a request"));
    describe(m_titles[KeepField], m_fields[KeepField], tr("Retention period"),
             tr("Retention period for completion records, such as 90s, 15m, 1h or 7d"));
    describe(m_policyTitle, m_policy, tr("After expiry"), {});
    m_policy->setSegment(0, tr("Treat as new"), tr("The server processes any request that has no record"));
    m_policy->setSegment(1, tr("Reject"), tr("The server rejects a request that is as old as the retention period"));
    m_note->setText(tr("A worker commits the job and its record, and is killed before it replies. The lab clock then jumps to "
                       "the time of the retry, and expired records are deleted.") +
                    QStringLiteral("\n\n") +
                    tr("This retry arrives without delay. A real system needs a margin for delays and clock differences."));
}

void RetentionColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

#include "pages/designs/designoptions.h"

#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/textwidgets.h"

#include <QCheckBox>
#include <QEvent>
#include <QSpinBox>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr qint64 kSecondsInAgeUnit = 3600;
}

DesignOptions::DesignOptions(DesignShelf &shelf, FieldColumn &column)
    : m_shelf(shelf), m_keyNote(new NoteLabel), m_more(new LinkButton("moreOptions"))
{
    QVBoxLayout *rows = makeColumnLayout(*this);
    m_key = addCheck("recordKey", [](Design &design, bool on) { design.recordKey = on; });
    m_keyNote->setObjectName(u"keyNote"_s);
    m_keyNote->setWordWrap(true);
    m_keyNote->hide();
    rows->addWidget(m_keyNote);
    m_lease = addNumber("lease", Design::maxLeaseSeconds, DesignShelf::Change::Lease,
                        [](Design &design, int seconds) { design.leaseSeconds = seconds; });
    m_oldest = addNumber("oldest", int(Design::longestAgeSeconds / kSecondsInAgeUnit), DesignShelf::Change::Age,
                         [](Design &design, int hours) { design.maxAgeSeconds = hours * kSecondsInAgeUnit; });
    column.guard(m_lease.box);
    column.guard(m_oldest.box);
    m_marksFirst = addCheck("marksFirst", [](Design &design, bool on) {
        design.relay = {Step::PickMessage, Step::SendMessage, Step::MarkSent};
        if (on)
            design.relay.swapItemsAt(1, 2);
    });
    m_more->setCheckable(true);
    rows->addWidget(m_more);
    m_anyPayload = addCheck("anyPayload", [](Design &design, bool on) { design.anyPayload = on; });
    m_asJson = addCheck("payloadAsJson", [](Design &design, bool on) { design.payloadAsJson = on; });

    connect(m_more, &QToolButton::toggled, this, &DesignOptions::retranslate);
    connect(&shelf, &DesignShelf::changed, this, &DesignOptions::showDesign);
    retranslate();
}

QCheckBox *DesignOptions::addCheck(const char *name, void (*set)(Design &, bool))
{
    auto *check = new QCheckBox;
    check->setObjectName(QString::fromLatin1(name));
    layout()->addWidget(check);
    connect(check, &QCheckBox::clicked, this, [this, set](bool on) {
        Design design = m_shelf.current();
        set(design, on);
        m_shelf.change(design, DesignShelf::Change::Choice);
    });
    return check;
}

DesignOptions::Number DesignOptions::addNumber(const char *name, int most, DesignShelf::Change what, void (*set)(Design &, int))
{
    const Number number{new QLabel, new QSpinBox};
    number.title->setBuddy(number.box);
    number.box->setObjectName(QString::fromLatin1(name));
    number.box->setRange(0, most);
    number.box->setKeyboardTracking(false); // One change for a number that is typed.
    number.box->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);
    auto *row = new QHBoxLayout;
    row->addWidget(number.title, 1);
    row->addWidget(number.box);
    static_cast<QBoxLayout *>(layout())->addLayout(row);
    connect(number.box, &QSpinBox::valueChanged, this, [this, what, set](int value) {
        Design design = m_shelf.current();
        set(design, value);
        m_shelf.change(design, what);
    });
    return number;
}

void DesignOptions::setKeyNote(const QString &note)
{
    m_keyNote->setText(note);
    m_keyNote->setVisible(!note.isEmpty());
    m_key->setAccessibleDescription((note + u' ' + m_key->toolTip()).trimmed());
}

void DesignOptions::showDesign()
{
    const Design &design = m_shelf.current();
    const auto showCheck = [](QCheckBox *check, bool isChecked, bool isRelevant) {
        check->setChecked(isChecked);
        check->setVisible(isRelevant || isChecked || check->hasFocus());
    };
    const auto showNumber = [](const Number &number, int value, bool isRelevant) {
        const QSignalBlocker blocker(number.box);
        number.box->setValue(value);
        number.box->setVisible(isRelevant);
        number.title->setVisible(isRelevant);
    };
    const bool comparesPayloads = design.knowsAgainAt() >= 0 || design.steps.contains(Step::LookUpMemory);
    const bool showsMore = comparesPayloads && m_more->isChecked();
    m_more->setVisible(comparesPayloads);
    showCheck(m_key, design.recordKey, true);
    showCheck(m_marksFirst, design.relay.value(1) == Step::MarkSent, design.hasOutbox());
    showCheck(m_anyPayload, design.anyPayload, showsMore);
    showCheck(m_asJson, design.payloadAsJson, showsMore && !design.anyPayload);
    showNumber(m_lease, design.leaseSeconds, design.steps.contains(Step::ReserveRecord) || design.leaseSeconds > 0);
    showNumber(m_oldest, int(design.maxAgeSeconds / kSecondsInAgeUnit), design.steps.contains(Step::CheckAge));
}

void DesignOptions::retranslate()
{
    const auto nameCheck = [](QCheckBox *check, const QString &text, const QString &tip) {
        check->setText(text);
        check->setToolTip(tip);
    };
    const auto nameNumber = [](const Number &number, const QString &text, const QString &unit, const QString &tip) {
        number.title->setText(text);
        number.box->setAccessibleName(text);
        number.box->setSuffix(unit);
        number.box->setToolTip(tip);
    };
    nameCheck(m_key, tr("primary key on requests"),
              tr("PRIMARY KEY(scope, rid): SQLite rejects a second record with the same key"));
    nameCheck(m_asJson, tr("payloads as JSON"),
              tr("Compare payloads as JSON, ignoring field order. When off, payloads must match exactly."));
    nameCheck(
        m_anyPayload, tr("payloads not compared"),
        tr("Return the stored result for a known request ID, whatever the payload. When off, a different payload is rejected."));
    nameCheck(m_marksFirst, tr("relay marks first"),
              tr("The relay marks a message as sent before sending it, rather than after"));
    nameNumber(m_lease, tr("Lease"), u" s"_s,
               tr("How long a reserved key blocks other attempts, on the lab clock; 0 means the lease never expires"));
    nameNumber(m_oldest, tr("Reject after"), u" h"_s,
               tr("Reject a request once this much time has passed since its first attempt, on the lab clock"));
    m_more->setText(m_more->isChecked() ? tr("Fewer options") : tr("More options"));
    m_more->setToolTip(tr("How the design compares the payload of a retry"));
    showDesign();
}

void DesignOptions::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

#include "pages/designs/designform.h"

#include "model/design/designfile.h"
#include "session/backgroundtask.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>

namespace retrylab {

namespace {
constexpr qint64 kHour = 3600;
}

DesignForm::DesignForm(DesignShelf &shelf) : FieldForm(nullptr), m_shelf(shelf), m_title(new QLineEdit)
{
    m_title->setMaxLength(Design::maxTitleLength);
    m_form->setRowWrapPolicy(QFormLayout::WrapLongRows); // A design's title has the whole width.
    addField(m_title, "designTitle");
    m_key = addChoice("recordKey", [](Design &design, bool on) { design.recordKey = on; });
    m_asJson = addChoice("payloadAsJson", [](Design &design, bool on) { design.payloadAsJson = on; });
    m_anyPayload = addChoice("anyPayload", [](Design &design, bool on) { design.anyPayload = on; });
    m_lease = addNumber("lease", Design::maxLeaseSeconds, DesignShelf::Change::Lease,
                        [](Design &design, int seconds) { design.leaseSeconds = seconds; });
    m_oldest = addNumber("oldest", int(Design::longestAgeSeconds / kHour), DesignShelf::Change::Age,
                         [](Design &design, int hours) { design.maxAgeSeconds = hours * kHour; });
    m_marksFirst = addChoice("marksFirst", [](Design &design, bool on) {
        design.relay = {Step::PickMessage, on ? Step::MarkSent : Step::SendMessage, on ? Step::SendMessage : Step::MarkSent};
    });
    m_files = new QWidget;
    auto *files = new QHBoxLayout(m_files);
    files->setContentsMargins(0, 0, 0, 0);
    files->setSpacing(4);
    const auto addButton = [files](const char *name) {
        auto *button = new QPushButton;
        button->setObjectName(QString::fromLatin1(name));
        files->addWidget(button, 1);
        return button;
    };
    m_open = addButton("openDesign");
    m_save = addButton("saveDesign");
    m_remove = addButton("removeDesign");
    m_form->addRow(m_files);

    connect(m_title, &QLineEdit::editingFinished, this, &DesignForm::rename);
    connect(m_open, &QPushButton::clicked, this, [this] { chooseFile(true); });
    connect(m_save, &QPushButton::clicked, this, [this] { chooseFile(false); });
    connect(m_remove, &QPushButton::clicked, &m_shelf, &DesignShelf::remove);
    connect(&m_shelf, &DesignShelf::changed, this, &DesignForm::showCurrent);
    DesignForm::retranslate();
}

QCheckBox *DesignForm::addChoice(const char *name, void (*set)(Design &, bool))
{
    QCheckBox *check = addCheck(name);
    connect(check, &QCheckBox::toggled, this, [this, set](bool on) {
        Design design = m_shelf.current();
        set(design, on);
        m_shelf.change(design, DesignShelf::Change::Choice);
    });
    return check;
}

QSpinBox *DesignForm::addNumber(const char *name, int most, DesignShelf::Change what, void (*set)(Design &, int))
{
    QSpinBox *number = FieldForm::addNumber(name, {0, most});
    number->setKeyboardTracking(false); // One change for a number that is typed.
    connect(number, &QSpinBox::valueChanged, this, [this, what, set](int value) {
        Design design = m_shelf.current();
        set(design, value);
        m_shelf.change(design, what);
    });
    return number;
}

void DesignForm::showCurrent()
{
    const Design &current = m_shelf.current();
    const QSignalBlocker quiet2(m_title), quiet3(m_key), quiet4(m_lease), quiet5(m_oldest),
        quiet6(m_marksFirst), quiet7(m_asJson), quiet8(m_anyPayload);
    if (m_title->text() != current.title())
        m_title->setText(current.title());
    if (!m_title->hasFocus())
        m_title->setCursorPosition(0);
    m_key->setChecked(current.recordKey);
    m_asJson->setChecked(current.payloadAsJson);
    m_anyPayload->setChecked(current.anyPayload);
    m_lease->setValue(current.leaseSeconds);
    m_oldest->setValue(int(current.maxAgeSeconds / kHour));
    m_marksFirst->setChecked(current.relay.value(1) == Step::MarkSent);
    // What says nothing about these steps is not there.
    const bool looks = current.knowsAgainAt() >= 0 || current.steps.contains(Step::LookUpMemory);
    showRow(m_anyPayload, (looks || current.anyPayload));
    showRow(m_asJson, !current.anyPayload && (looks || current.payloadAsJson));
    showRow(m_oldest, current.steps.contains(Step::CheckAge));
    showRow(m_marksFirst, current.hasOutbox());
    showRow(m_lease, (current.steps.contains(Step::ReserveRecord) || current.leaseSeconds > 0));
    m_remove->setEnabled(m_shelf.isOwn());
}

void DesignForm::rename()
{
    if (m_title->text() == m_shelf.current().title())
        return;
    Design design = m_shelf.current();
    design.ownTitle = m_title->text().simplified();
    if (const auto problem = problemOfTitle(design.ownTitle)) {
        showCurrent();
        Q_EMIT failed(*problem);
    } else {
        m_shelf.change(design, DesignShelf::Change::Title);
    }
}

// ---- files ----

void DesignForm::openFile(const QString &path)
{
    BackgroundTask::run(*this, [path] { return loadDesign(path); }, [this](const Result<Design> &design) {
        if (design)
            m_shelf.add(*design);
        else
            Q_EMIT failed(design.error());
    });
}

void DesignForm::saveFile(const QString &path)
{
    BackgroundTask::run(*this, [design = m_shelf.current(), path] { return saveDesign(design, path); }, [this](const Result<> &saved) {
        if (!saved)
            Q_EMIT failed(saved.error());
    });
}

void DesignForm::chooseFile(bool open)
{
    const QString filter = tr("Designs (*.json)") + QStringLiteral(";;") + tr("All files (*)");
    if (open) {
        const QString path = QFileDialog::getOpenFileName(this, tr("Open design"), {}, filter);
        return path.isEmpty() ? void() : openFile(path);
    }
    QString name = m_shelf.current().title();
    for (QChar &c : name) {
        if (!c.isLetterOrNumber() && !c.isMark())
            c = u'-'; // No character means anything to a file system then.
    }
    const QString path = QFileDialog::getSaveFileName(this, tr("Save design"), name + QStringLiteral(".json"), filter);
    if (!path.isEmpty())
        saveFile(path);
}

// ---- words ----

void DesignForm::retranslate()
{
    name(m_title, tr("Title"), tr("The name of your design. Editing a built-in design creates a copy and leaves the original unchanged."));
    label(m_key, tr("primary key on requests"), tr("PRIMARY KEY(scope, rid): SQLite rejects a second record with the same key"));
    label(m_asJson, tr("payloads as JSON"), tr("Compare payloads as JSON, ignoring field order. When off, payloads must match exactly."));
    label(m_anyPayload, tr("payloads not compared"),
          tr("Return the stored result for a known request ID, whatever the payload. When off, a different payload is rejected."));
    name(m_lease, tr("Lease"), tr("How long a reserved key blocks other attempts, on the lab clock; 0 means the lease never expires"));
    m_lease->setSuffix(QStringLiteral(" s"));
    name(m_oldest, tr("Reject after"), tr("Reject a request once this much time has passed since its first attempt, on the lab clock"));
    m_oldest->setSuffix(QStringLiteral(" h"));
    label(m_marksFirst, tr("relay marks first"), tr("The relay marks a message as sent before sending it, rather than after"));
    label(m_open, tr("Open…"), tr("Load a design from a file"));
    label(m_save, tr("Save…"), tr("Save this design as a JSON file to share, or to test with retrylab attack FILE"));
    label(m_remove, tr("Delete design"), tr("Delete this design with all its steps. Undo restores it."));
    showCurrent();
}

} // namespace retrylab

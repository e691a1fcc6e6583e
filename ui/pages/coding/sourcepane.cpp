#include "pages/coding/sourcepane.h"

#include "handlers/stages/externaleditor.h"
#include "handlers/stages/starter.h"
#include "pages/coding/chipbutton.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/noticebar.h"
#include "pages/coding/editor/versiondialog.h"
#include "support/base/errorhistory.h"
#include "widgets/codefont.h"
#include "widgets/elidedlabel.h"

#include <QClipboard>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QGuiApplication>

#include <utility>

namespace retrylab {

SourcePane::SourcePane(const Assignment &assignment)
    : Card({}), m_assignment(assignment), m_title(new ElidedLabel),
      m_schemaLink(new ChipButton("showSchema", ChipButton::Look::Link)),
      m_versionsLink(new ChipButton("showVersions", ChipButton::Look::Link)),
      m_elsewhereLink(new ChipButton("openInEditor", ChipButton::Look::Link)), m_notice(new NoticeBar), m_editor(new CodeEditor),
      m_schema(new QLabel(assignment.schema)), m_sync(*m_editor)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setContentsMargins(4, 0, 0, 0);
    m_schemaLink->setCheckable(true);
    m_editor->setObjectName(QStringLiteral("codeEditor"));
    m_schema->setObjectName(QStringLiteral("handlerSchema"));
    m_schema->setTextFormat(Qt::PlainText);
    m_schema->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_schema->setFont(codeFont());
    m_schema->setMargin(6);
    m_schema->setAutoFillBackground(true);
    m_schema->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_schema->hide();
    auto *header = new QHBoxLayout;
    header->setSpacing(2);
    header->addWidget(m_title, 1);
    for (ChipButton *link : {m_schemaLink, m_versionsLink, m_elsewhereLink})
        header->addWidget(link);
    contents().addLayout(header);
    m_schemaLink->setVisible(!assignment.schema.isEmpty());
    contents().addWidget(m_notice);
    contents().addWidget(m_editor, 1);
    contents().addWidget(m_schema);

    connect(m_schemaLink, &QPushButton::clicked, this, [this] {
        m_schemaLink->setChecked(m_schema->isHidden());
        m_schema->setVisible(m_schemaLink->isChecked());
    });
    connect(m_versionsLink, &QPushButton::clicked, this, &SourcePane::showVersions);
    connect(m_elsewhereLink, &QPushButton::clicked, this, [this] { m_sync.sync([this] { openElsewhere(); }); });
    connect(m_editor, &CodeEditor::focusChanged, this, &SourcePane::statusChanged);
    connect(&m_sync, &SourceSync::stateChanged, this, &SourcePane::showState);
    connect(&m_sync, &SourceSync::versionFailed, this, [this](const Error &error) {
        m_notice->showNotice({recordError(error), true});
    });
    connect(&m_sync, &SourceSync::conflicted, this, [this] {
        m_notice->showNotice(
            {tr("The file was changed here and in another editor at the same time. The text below was saved, and "
                "the other was kept as a version."),
             false, tr("Versions"), [this] { showVersions(); }});
    });
    retranslate();
}

/// The editor outlives this object's members, and signals when it loses the focus.
SourcePane::~SourcePane()
{
    m_editor->disconnect(this);
}

void SourcePane::open(const SourceFile &file, const QString &initialText)
{
    m_hasStarter = !initialText.isEmpty();
    m_notice->hide();
    m_sync.open(file, initialText);
    m_editor->setPython(isPython());
    m_title->setText(QFileInfo(file.path).fileName());
    m_title->setToolTip(QDir::toNativeSeparators(file.path));
}

bool SourcePane::isPython() const
{
    return m_sync.path().endsWith(u".py", Qt::CaseInsensitive);
}

void SourcePane::setLocked(bool isLocked)
{
    m_isLocked = isLocked;
    m_versionsLink->setEnabled(!isLocked);
    showState();
}

QStringList SourcePane::status() const
{
    QStringList parts;
    if (m_sync.isLoaded())
        parts << (m_sync.error() || m_sync.isMissing() ? tr("not saved") : m_sync.isSaved() ? tr("saved") : tr("saving…"));
    if (m_editor->hasFocus() && !m_editor->isReadOnly())
        parts << tr("To leave the editor, press Esc and then Tab.");
    return parts;
}

void SourcePane::showState()
{
    if (const bool isReadOnly = m_isLocked || !m_sync.isLoaded(); isReadOnly != m_editor->isReadOnly())
        m_editor->setReadOnly(isReadOnly);
    if (const std::optional<Error> error = m_sync.error(); std::exchange(m_shownError, error) != error) {
        if (error)
            m_notice->showNotice({recordError(*error), true});
        else
            m_notice->hide();
    }
    Q_EMIT statusChanged();
}

void SourcePane::showVersions()
{
    m_sync.listVersions([this](const QList<SourceVersion> &versions) {
        auto *dialog = new VersionDialog(versions, m_hasStarter ? starterCode(m_assignment) : QString(), isPython(), this);
        connect(dialog, &VersionDialog::restoreRequested, &m_sync, &SourceSync::restore);
        connect(dialog, &VersionDialog::restoreRequested, m_editor, qOverload<>(&QWidget::setFocus));
        dialog->open();
    });
}

void SourcePane::openElsewhere()
{
    const QString path = QDir::toNativeSeparators(m_sync.path());
    BackgroundTask::run(
        *this, [path] { return openInTextEditor(path); },
        [this, path](bool isOpen) {
            const QString text = isOpen ? tr("Changes that you save in any editor appear here. The file is %1")
                                        : tr("No text editor was found. Open this file in your editor: %1");
            if (!m_sync.error())
                m_notice->showNotice(
                    {text.arg(path), false, tr("Copy path"), [path] { QGuiApplication::clipboard()->setText(path); }});
        });
}

void SourcePane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        m_notice->hide();
        m_shownError.reset(); // So that an error is shown again, in the new language.
        showState();
    }
    Card::changeEvent(event);
}

void SourcePane::retranslate()
{
    m_schemaLink->setText(tr("Schema"));
    m_schemaLink->setToolTip(tr("Show the SQL that creates the tables"));
    m_versionsLink->setText(tr("Versions"));
    m_versionsLink->setToolTip(tr("View or restore an earlier version of this file"));
    m_elsewhereLink->setText(tr("Open in my editor"));
    m_elsewhereLink->setToolTip(tr("Open this file in a text editor, or copy its path"));
    m_editor->setAccessibleName(tr("Source code"));
}

} // namespace retrylab

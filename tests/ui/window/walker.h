#pragma once

#include "export/shownpart.h"
#include "ui/window/walkapp.h"
#include "ui/window/walkcontrols.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QMimeData>
#include <QWhatsThis>

#include <array>
#include <limits>
#include <optional>

namespace retrylab::walk {

/// Uses the controls of an app in a seeded order, and records which ones it has seen and used.
class Walker
{
public:
    using Filter = std::function<bool(const Control &)>;

    Walker(Sandbox &sandbox, quint32 seed) : m_sandbox(sandbox), m_seed(seed), m_random(seed), m_answerer(sandbox, m_random)
    {
        logStep(QString("RETRYLAB_SEEDS=%1").arg(seed));
    }

    App &app() { return *m_app; }
    QRandomGenerator &random() { return m_random; }
    int steps() const { return m_steps; }
    const QSet<QString> &seen() const { return m_seen; }
    const QSet<QString> &seenInMenuBar() const { return m_seenInMenuBar; }
    QSet<QString> used() const { return {m_uses.keyBegin(), m_uses.keyEnd()}; }
    /// True for a seeded one in `n` controls.
    bool samples(const Control &control, quint32 n) const { return hashOf(control.name + " sample") % n == 0; }
    QStringList savedFiles() const { return m_answerer.savedFiles(); }

    void restart()
    {
        m_app.reset();
        m_lastUsed.clear();
        m_app.emplace(m_sandbox, m_answerer);
    }

    /// Presses Ctrl+C. Returns whether that copied anything.
    bool copy()
    {
        QGuiApplication::clipboard()->clear();
        press(QKeySequence::Copy);
        const QMimeData *copied = QGuiApplication::clipboard()->mimeData();
        return copied && !copied->formats().isEmpty();
    }

    /// Uses the copy commands in the context menu of each diagram and table. It processes no events.
    void copyEachPart()
    {
        for (QWidget *part : shownPartsOf(m_app->window())) {
            const QPoint centre = part->rect().center();
            QContextMenuEvent event(QContextMenuEvent::Mouse, centre, part->mapToGlobal(centre));
            QCoreApplication::sendEvent(&m_app->window(), &event);
            auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            if (!menu)
                continue;
            for (QAction *action : menu->actions().mid(0, 2)) { // As a picture and as text.
                logStep(QString("   %1 > %2").arg(part->metaObject()->className(), action->text()));
                action->trigger();
            }
            menu->close();
        }
    }

    /// Exports the page as a figure, as tables and as a run file. Each command reads the page before any event is processed.
    void exportPage()
    {
        for (const char *key : {"Ctrl+E", "Ctrl+Shift+E", "Ctrl+S"})
            press(QKeySequence(key));
        // The dialogs' Copy and Save buttons are used again for each page and state.
        m_used.removeIf([](const QString &name) { return name.endsWith("Dialog > copy") || name.endsWith("Dialog > save"); });
        dismissOverlays();
    }

    /// Uses each control of the current page, and the run keys, while the page's results are held back. Returns how many. Each
    /// entry of a long menu is used only once in a walk.
    int useWithoutEvents()
    {
        const int page = m_app->pageTabs().currentIndex(), stepsBefore = m_steps;
        m_used.clear();
        const Filter isUnused = [this](const Control &control) {
            return control.kind == Control::Kind::ListEntry ? !m_uses.contains(control.name) : !m_used.contains(control.name);
        };
        while (const auto next = pick(pageControls(), isUnused)) {
            use(*next);
            if (next->kind != Control::Kind::ListEntry) // Painting is most of a step's cost.
                App::draw();
            while (QDialog *dialog = openDialog())
                dialog->close();
            if (m_app->pageTabs().currentIndex() != page)
                m_app->showPage(page);
        }
        for (const char *key : kRunKeys)
            press(QKeySequence(key));
        dismissOverlays();
        return m_steps - stepsBefore;
    }

    /// Uses allowed controls until the window offers no unused one, or for about `maxSteps`. Returns whether it found any.
    bool explore(const Filter &isAllowed, int maxSteps = std::numeric_limits<int>::max())
    {
        const int page = m_app->pageTabs().currentIndex(), stepsBefore = m_steps;
        QSet<QString> initial;
        for (const Control &control : controlsOf(m_app->window()))
            initial << control.name;
        const Filter isUnused = [&](const Control &control) { return !m_used.contains(control.name) && isAllowed(control); };
        // A control that has just appeared may soon disappear again, so it goes first.
        const Filter isNew = [&](const Control &control) { return isUnused(control) && !initial.contains(control.name); };
        const Filter isNewInMenuBar = [&](const Control &control) {
            return isNew(control) && control.kind == Control::Kind::MenuBarAction;
        };
        const Filter leadsToUnused = [&](const Control &control) { return isAllowed(control) && revealsUnused(control); };

        while (m_app->window().isVisible() && !QTest::currentTestFailed()) {
            const QList<Control> offered = controlsOf(m_app->window());
            std::optional<Control> next = pick(offered, isNewInMenuBar);
            if (next) {
                // No events are processed in between, so that a result cannot disable one of them at a random moment.
                for (; next; next = pick(controlsOf(m_app->window()), isNewInMenuBar))
                    use(*next);
                settle();
                continue;
            }
            if (m_steps - stepsBefore >= maxSteps)
                break;
            for (const Filter &filter : {isNew, leadsToUnused, isUnused})
                next = next ? next : pick(offered, filter);
            if (next)
                step(*next);
            else if (m_app->pageTabs().currentIndex() != page)
                m_app->showPage(page);
            else
                break;
        }
        return m_steps > stepsBefore;
    }

private:
    static constexpr int kStepsPerCopy = 12, kStepsPerFunctionKey = 6, kMaxUses = 2;
    static constexpr std::array kRunKeys{"F5", "Shift+F5", "F6", "F8", "Shift+F8", "F10", "Shift+F10"};

    QList<Control> controlsOf(QWidget &window)
    {
        QList<Control> found = ControlFinder::controlsOf(window, &m_app->pageTabs());
        for (const Control &control : std::as_const(found)) {
            if (!m_seen.contains(control.name) && control.kind != Control::Kind::ListEntry)
                m_revealed.insert(m_lastUsed, control.name);
            m_seen << control.name;
            if (control.kind == Control::Kind::MenuBarAction)
                m_seenInMenuBar << control.name;
        }
        return found;
    }

    /// Including the page's buttons beside the window's tabs.
    QList<Control> pageControls() const
    {
        QWidget *tools = m_app->page().tools();
        return ControlFinder::controlsOf(m_app->page()) + (tools ? ControlFinder::controlsOf(*tools) : QList<Control>());
    }

    /// Whether the control opened a panel or dialog that closed again before all its controls were used.
    bool revealsUnused(const Control &control) const
    {
        const auto isUsed = [this](const QString &name) { return m_used.contains(name); };
        return m_uses.value(control.name) < kMaxUses && !std::ranges::all_of(m_revealed.values(control.name), isUsed);
    }

    /// Ranks by a hash of the name, so that a control that appears late does not change the order of the others.
    std::optional<Control> pick(QList<Control> offered, const Filter &filter) const
    {
        offered.removeIf(std::not_fn(filter));
        const auto rank = [this](const Control &control) {
            return std::pair(control.kind == Control::Kind::ClosingButton, hashOf(control.name));
        };
        return offered.isEmpty() ? std::nullopt : std::optional(*std::ranges::min_element(offered, {}, rank));
    }
    /// qHash() depends on the processor and on the version of Qt.
    quint32 hashOf(const QString &name) const { return QRandomGenerator(m_seed << 16U ^ qChecksum(name.toUtf8())).generate(); }

    void use(const Control &control)
    {
        logStep(QString("%1 %2").arg(++m_steps, 5).arg(control.name));
        m_lastUsed = control.name;
        m_used << control.name;
        QRandomGenerator random(hashOf(control.name) + ++m_uses[control.name]);
        control.use(random);
        m_answerer.answerNow();
    }

    /// Triggers the window's action that has this shortcut, if it is enabled.
    void press(const QKeySequence &key)
    {
        for (QAction *action : m_app->window().actions()) {
            if (action->isEnabled() && action->isVisible() && action->shortcut() == key) {
                logStep(QString("      %1 (%2)").arg(action->text(), key.toString()));
                action->trigger();
                return m_answerer.answerNow();
            }
        }
    }

    /// Copying and the run keys depend on the state of the page, so they follow some steps at random.
    void step(const Control &control)
    {
        const quint32 dice = hashOf(control.name + " then");
        use(control);
        dismissOverlays();
        if (!m_app->window().isVisible())
            return;
        if (control.kind == Control::Kind::Mode || dice % kStepsPerCopy == 0)
            copy();
        if (control.kind == Control::Kind::Mode && !m_app->isLabShown()) // The lab page has too many to run each one.
            press(Qt::Key_F5);
        else if (const std::size_t key = dice / kStepsPerCopy % (kRunKeys.size() * kStepsPerFunctionKey); key < kRunKeys.size())
            press(QKeySequence(kRunKeys[key]));
        settle();
    }

    /// Waits for an export, and stops a search or a test, which would take too long.
    void settle()
    {
        dismissOverlays();
        waitUntil("the export ends", [this] { return !m_app->isExporting(); });
        if (m_app->canStop()) {
            copy();
            m_app->trigger("run");
            waitUntil("the page stops", [this] { return !m_app->canStop(); });
            copy();
        }
    }

    static void processEvents()
    {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    /// Returns to the main window, after using the unused controls of any dialog.
    void dismissOverlays()
    {
        processEvents();
        if (QWhatsThis::inWhatsThisMode())
            QWhatsThis::leaveWhatsThisMode();
        if (QWidget *popup = QApplication::activePopupWidget())
            popup->close();
        if (Language::current() != u"en") { // The names of the controls are English.
            Language::use("en");
            processEvents();
        }
        for (QDialog *dialog = openDialog(); dialog && !QTest::currentTestFailed(); dialog = openDialog()) {
            const QPointer guard(dialog);
            const QString opener = m_lastUsed;
            const Filter isUnused = [this](const Control &control) { return !m_used.contains(control.name); };
            while (guard && dialog->isVisible() && !QTest::currentTestFailed()) {
                const auto next = pick(controlsOf(*dialog), isUnused);
                if (!next)
                    break;
                use(*next);
                m_lastUsed = opener;
                processEvents();
            }
            close(guard);
        }
    }

    QDialog *openDialog()
    {
        m_answerer.answerNow();
        const QList<QDialog *> dialogs = m_app->window().findChildren<QDialog *>();
        const auto isOpen = [](const QDialog *dialog) { return dialog->isVisible() && !DialogAnswerer::answers(dialog); };
        const auto last = std::find_if(dialogs.rbegin(), dialogs.rend(), isOpen);
        return last == dialogs.rend() ? nullptr : *last;
    }

    static void close(const QPointer<QDialog> &dialog)
    {
        if (dialog && dialog->isVisible()) {
            logStep("      close " + dialog->windowTitle());
            dialog->close();
        }
        processEvents();
    }

    Sandbox &m_sandbox;
    quint32 m_seed;
    QRandomGenerator m_random;
    DialogAnswerer m_answerer;
    QSet<QString> m_seen, m_seenInMenuBar, m_used;
    QHash<QString, int> m_uses;
    QMultiHash<QString, QString> m_revealed; ///< The controls that first appeared after each control.
    QString m_lastUsed;
    int m_steps = 0;
    std::optional<App> m_app;
};

} // namespace retrylab::walk

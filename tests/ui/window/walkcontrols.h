#pragma once

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QActionGroup>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QMenu>
#include <QMenuBar>
#include <QPointer>
#include <QPushButton>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSlider>
#include <QTabBar>
#include <QTest>
#include <QToolButton>

#include <functional>

namespace retrylab::walk {

/// Something that the user can do. It is valid until the next step or the next pass of the event loop.
struct Control
{
    enum class Kind {
        MenuBarAction,
        Action,
        ListEntry, ///< An action in a button's long menu, such as a scenario or a design.
        Button,
        ClosingButton,
        Mode, ///< A tab, or an item of a short combo box.
        Input,
    };

    QString name; ///< The same in every window, as long as its language is English.
    Kind kind;
    std::function<void(QRandomGenerator &)> use;
    QKeySequence shortcut = {};
};

/// Finds the visible, enabled controls of a window in its widget tree.
class ControlFinder
{
public:
    /// Skips `ignored` and its children.
    static QList<Control> controlsOf(QWidget &window, const QWidget *ignored = nullptr)
    {
        ControlFinder finder(ignored);
        finder.addChildren(window, classOf(window));
        return finder.m_controls;
    }

private:
    using Kind = Control::Kind;
    static constexpr int kMaxModes = 4; ///< A longer combo box is one control, which selects a random item.
    static constexpr int kLongMenu = 10;

    explicit ControlFinder(const QWidget *ignored) : m_ignored(ignored) {}

    static bool isOurs(const QObject &object) { return QByteArray(object.metaObject()->className()).startsWith("retrylab::"); }
    static QString classOf(const QObject &object) { return QString(object.metaObject()->className()).section("::", -1); }
    /// Texts that differ only in a number or a path belong to the same control.
    static QString nameOf(const QObject &object, QString text)
    {
        static const QRegularExpression path("\\S*/\\S*/.*"), number("\\d+");
        if (!object.objectName().isEmpty())
            return object.objectName();
        return text.isEmpty() ? classOf(object) : text.remove(u'&').replace(path, "PATH").replace(number, "N").simplified();
    }

    /// The texts of a group of choices can depend on the state, as the speeds do.
    static QString textOf(QAction &action)
    {
        const QList<QAction *> choices = action.actionGroup() ? action.actionGroup()->actions() : QList<QAction *>();
        return choices.size() > 1 ? "choice " + QString(QChar('A' + int(choices.indexOf(&action)))) : action.text();
    }

    void addChildren(const QWidget &parent, const QString &owner)
    {
        for (QWidget *widget : parent.findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
            if (widget != m_ignored && !widget->isWindow() && widget->isVisible() && widget->isEnabled())
                addWidget(*widget, owner);
        }
    }

    void addWidget(QWidget &widget, const QString &owner)
    {
        const QString name = owner + " > " + nameOf(widget, widget.accessibleName());
        if (qobject_cast<QMenuBar *>(&widget))
            return addActions(widget, "Menu", Kind::MenuBarAction);
        if (auto *button = qobject_cast<QAbstractButton *>(&widget))
            return addButton(*button, owner);
        if (auto *combo = qobject_cast<QComboBox *>(&widget))
            return addComboBox(*combo, name);
        if (auto *tabs = qobject_cast<QTabBar *>(&widget))
            return addTabs(*tabs, name);
        if (qobject_cast<QHeaderView *>(&widget))
            return;
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(&widget))
            return addInput(name, [spinBox](QRandomGenerator &random) { spinBox->stepBy(random.bounded(2) == 0 ? -1 : 1); });
        if (auto *slider = qobject_cast<QSlider *>(&widget)) {
            addInput(name, [slider](QRandomGenerator &random) {
                slider->setValue(random.bounded(slider->minimum(), slider->maximum() + 1));
            });
        } else if (auto *view = qobject_cast<QAbstractItemView *>(&widget)) {
            addInput(name, [view](QRandomGenerator &random) { clickItem(*view, random); });
        } else if (isOurs(widget) && widget.focusPolicy() != Qt::NoFocus) { // A diagram. Its accessible name varies.
            addInput(owner + " > " + nameOf(widget, {}),
                     [&widget](QRandomGenerator &random) { clickAndPressKey(widget, random); });
        }
        const QString inner = isOurs(widget) ? classOf(widget) : owner;
        addActions(widget, inner, Kind::Action);
        addChildren(widget, inner);
    }

    void addInput(const QString &name, const std::function<void(QRandomGenerator &)> &use)
    {
        m_controls.append({name, Kind::Input, use});
    }

    void addActions(const QWidget &widget, const QString &owner, Kind kind)
    {
        for (QAction *action : widget.actions()) {
            if (action->isSeparator() || !action->isVisible() || !action->isEnabled())
                continue;
            if (QMenu *menu = action->menu()) {
                addMenu(*menu, owner + " > " + nameOf(*menu, action->text()), kind);
                continue;
            }
            const QString name = nameOf(*action, textOf(*action));
            const auto trigger = [action = QPointer(action)](QRandomGenerator &) {
                if (action)
                    action->trigger();
            };
            m_controls.append({action->objectName().isEmpty() ? owner + " > " + name : name, kind, trigger, action->shortcut()});
        }
    }

    void addMenu(QMenu &menu, const QString &name, Kind kind)
    {
        if (m_filledMenus.contains(&menu)) // Filling it again would delete the actions that were just found.
            return;
        m_filledMenus << &menu;
        Q_EMIT menu.aboutToShow();
        addActions(menu, menu.objectName().isEmpty() ? name : menu.objectName(), kind); // It may be in several places.
        Q_EMIT menu.aboutToHide();
    }

    void addButton(QAbstractButton &button, const QString &owner)
    {
        const QString name = owner + " > " + nameOf(button, button.text().isEmpty() ? button.accessibleName() : button.text());
        const auto *tool = qobject_cast<QToolButton *>(&button);
        const auto *push = qobject_cast<QPushButton *>(&button);
        if (QMenu *menu = tool ? tool->menu() : push ? push->menu() : nullptr) {
            const qsizetype first = m_controls.size();
            addMenu(*menu, name, Kind::Action);
            for (qsizetype i = first; m_controls.size() - first >= kLongMenu && i < m_controls.size(); ++i)
                m_controls[i].kind = Kind::ListEntry;
            if (!tool || tool->popupMode() == QToolButton::InstantPopup)
                return;
        } else if (tool && tool->popupMode() == QToolButton::InstantPopup) {
            return addActions(button, name, Kind::Action);
        }
        const auto click = [&button](QRandomGenerator &) {
            button.setFocus();
            button.click();
        };
        m_controls.append({name, qobject_cast<QDialogButtonBox *>(button.parent()) ? Kind::ClosingButton : Kind::Button, click});
    }

    void addComboBox(QComboBox &combo, const QString &name)
    {
        const auto select = [&combo](int index) {
            if (!combo.model()->index(index, 0).flags().testFlag(Qt::ItemIsEnabled))
                return;
            const QPointer guard(&combo);
            combo.setFocus();
            combo.setCurrentIndex(index);
            if (guard)
                Q_EMIT combo.activated(index);
        };
        if (const int count = combo.count(); count > kMaxModes)
            return addInput(name, [select, count](QRandomGenerator &random) { select(random.bounded(count)); });
        for (int index = 0; index < combo.count(); ++index)
            addMode(name, index, select);
    }

    void addTabs(QTabBar &tabs, const QString &name)
    {
        for (int index = 0; index < tabs.count(); ++index) {
            if (tabs.isTabEnabled(index) && tabs.isTabVisible(index))
                addMode(name, index, [&tabs](int tab) { tabs.setCurrentIndex(tab); });
        }
    }

    void addMode(const QString &name, int index, const std::function<void(int)> &select)
    {
        m_controls.append({name + " #" + QString::number(index), Kind::Mode, [=](QRandomGenerator &) { select(index); }});
    }

    static void clickItem(QAbstractItemView &view, QRandomGenerator &random)
    {
        const QAbstractItemModel *model = view.model();
        QModelIndex item;
        while (model && model->rowCount(item) > 0)
            item = model->index(random.bounded(model->rowCount(item)), 0, item);
        view.setFocus();
        if (!item.isValid())
            return;
        view.scrollTo(item);
        const QRect row = view.visualRect(item);
        const int x = random.bounded(std::max(1, view.viewport()->width()));
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, QPoint(x, row.center().y()));
    }

    static void clickAndPressKey(QWidget &widget, QRandomGenerator &random)
    {
        const QList<Qt::Key> keys{Qt::Key_Left, Qt::Key_Right, Qt::Key_Up,    Qt::Key_Down,
                                  Qt::Key_Home, Qt::Key_End,   Qt::Key_Space, Qt::Key_Return};
        const auto *area = qobject_cast<QAbstractScrollArea *>(&widget);
        QWidget &surface = area ? *area->viewport() : widget;
        const int x = random.bounded(std::max(1, surface.width())), y = random.bounded(std::max(1, surface.height()));
        const QPointer guard(&widget);
        widget.setFocus();
        QTest::mouseClick(&surface, Qt::LeftButton, {}, QPoint(x, y));
        if (guard && widget.isVisible())
            QTest::keyClick(&widget, keys[random.bounded(int(keys.size()))]);
    }

    const QWidget *m_ignored;
    QList<const QMenu *> m_filledMenus;
    QList<Control> m_controls;
};

} // namespace retrylab::walk

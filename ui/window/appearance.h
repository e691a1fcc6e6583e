#pragma once

#include "widgets/actions.h"
#include "widgets/theme.h"

#include <QObject>

class QActionGroup;
class QMenu;
class QSettings;

namespace retrylab {

/// Theme, language and text size of the whole app, and the actions that change them.
class Appearance : public QObject
{
    Q_OBJECT
public:
    explicit Appearance(QWidget *window);

    /// Font and palette of the last time. Before any window is made: later, every widget would take them up anew.
    static void applySaved();

    void addTo(QMenu &menu);
    /// Switches to the other language, whose name it has.
    QAction *languageAction() const { return m_switchLanguage; }

    bool isAnimated() const;
    void setAnimated(bool animated);
    void setScheme(Scheme scheme);
    void setLanguage(const QString &language);
    /// In per cent of the desktop's size; 80 to 250.
    void setTextSize(int percent);
    /// Strong contrast, and a text size of its own.
    void setPresenting(bool presenting);
    /// Adapts the text size of presentations to the window's screen, unless the user has chosen one.
    void followScreen();

    void retranslate();
    void restore();
    void save(QSettings &settings) const;

Q_SIGNALS:
    void textSizeChanged();
    void animatedChanged(bool animated);

private:
    Actions m_actions;
    QAction *m_bigger, *m_smaller, *m_normalSize, *m_switchLanguage, *m_animated;
    QActionGroup *m_schemes, *m_languages;
    QMenu *m_schemeMenu, *m_languageMenu;
    Scheme m_scheme = Scheme::System;
    int m_textSize = 100;
    int m_otherTextSize = 150; ///< That of the presentation; while presenting, that of every day.
    int m_audienceSize; ///< The default text size of a presentation on the current screen.
    bool m_presenting = false;
};

} // namespace retrylab

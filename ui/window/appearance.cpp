#include "window/appearance.h"

#include "support/i18n/language.h"
#include "widgets/savednumber.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QFont>
#include <QLocale>
#include <QMenu>
#include <QScreen>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

const auto kPresentationTextSize = QStringLiteral("presentationTextSize");

/// On a screen of 768 lines; the same part of a larger one unless the user wants another.
constexpr int kOnSmallScreen = 150;

int sizeForAudience(const QScreen &screen)
{
    return std::clamp(kOnSmallScreen * screen.size().height() / 768 / 10 * 10, kOnSmallScreen, 250);
}

void applyTextSize(int percent)
{
    static const QFont base = QApplication::font();
    QFont font = base;
    font.setPointSizeF(base.pointSizeF() * percent / 100);
    if (font != QApplication::font()) // Every widget lays itself out anew for it.
        QApplication::setFont(font);
}

Scheme savedScheme()
{
    return Scheme(savedNumber(QSettings(), QStringLiteral("scheme"), 0, int(Scheme::Dark), int(Scheme::System)));
}

int savedTextSize()
{
    return savedNumber(QSettings(), QStringLiteral("textSize"), 80, 250, 100);
}

} // namespace

Appearance::Appearance(QWidget *window)
    : QObject(window), m_actions(window, &Appearance::tr), m_schemes(new QActionGroup(this)),
      m_languages(new QActionGroup(this)), m_schemeMenu(new QMenu(window)), m_languageMenu(new QMenu(window)),
      m_audienceSize(sizeForAudience(*window->screen()))
{
    m_bigger = m_actions.add({}, QT_TR_NOOP("Larger text"), nullptr, [this] { setTextSize(m_textSize + 10); });
    m_bigger->setShortcuts({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)});
    m_smaller = m_actions.add(Qt::CTRL | Qt::Key_Minus, QT_TR_NOOP("Smaller text"), nullptr,
                              [this] { setTextSize(m_textSize - 10); });
    m_normalSize = m_actions.add(Qt::CTRL | Qt::Key_0, QT_TR_NOOP("Normal text size"), nullptr, [this] { setTextSize(100); });
    // Its name is in the other language, for those who cannot read this one.
    m_switchLanguage = m_actions.add({}, QT_TR_NOOP("Switch language"), nullptr, [this] {
        setLanguage(Language::current() == u"ko" ? QStringLiteral("en") : QStringLiteral("ko"));
    });
    m_switchLanguage->setObjectName(QStringLiteral("switchLanguage"));

    m_animated = m_actions.add({}, QT_TR_NOOP("Animations"), QT_TR_NOOP("Show messages and rows moving. Runs never wait for them."),
                               [this] { Q_EMIT animatedChanged(isAnimated()); });
    m_animated->setObjectName(QStringLiteral("animations"));
    m_animated->setCheckable(true);

    const auto scheme = [this](Scheme which, const char *name) {
        QAction *one = m_actions.add({}, name, nullptr, [this, which] { setScheme(which); });
        one->setCheckable(true);
        m_schemes->addAction(one);
    };
    scheme(Scheme::System, QT_TR_NOOP("System"));
    scheme(Scheme::Light, QT_TR_NOOP("Light"));
    scheme(Scheme::Dark, QT_TR_NOOP("Dark"));
    for (const QString &language : Language::all()) {
        QAction *one = m_languages->addAction(language == u"en" ? QStringLiteral("English")
                                                                : QLocale(language).nativeLanguageName());
        one->setCheckable(true);
        one->setData(language);
        connect(one, &QAction::triggered, this, [this, language] { setLanguage(language); });
    }
    m_schemeMenu->addActions(m_schemes->actions());
    m_languageMenu->addActions(m_languages->actions());
}

void Appearance::applySaved()
{
    applyTextSize(100); // Remembers the size that the others are measured against.
    applyTextSize(savedTextSize());
    applyScheme(savedScheme());
}

void Appearance::addTo(QMenu &menu)
{
    menu.addMenu(m_schemeMenu);
    menu.addMenu(m_languageMenu);
    menu.addAction(m_animated);
    menu.addSeparator();
    menu.addActions({m_bigger, m_smaller, m_normalSize});
}

bool Appearance::isAnimated() const
{
    return m_animated->isChecked();
}

void Appearance::setAnimated(bool animated)
{
    m_animated->setChecked(animated);
    Q_EMIT animatedChanged(animated);
}

void Appearance::setScheme(Scheme scheme)
{
    m_scheme = scheme;
    m_schemes->actions()[int(scheme)]->setChecked(true);
    applyScheme(scheme, m_presenting);
}

void Appearance::setPresenting(bool presenting)
{
    if (presenting == m_presenting)
        return;
    followScreen();
    m_presenting = presenting;
    applyScheme(m_scheme, presenting);
    setTextSize(std::exchange(m_otherTextSize, m_textSize));
}

void Appearance::followScreen()
{
    const int before = std::exchange(m_audienceSize, sizeForAudience(*static_cast<QWidget *>(parent())->screen()));
    if (before == m_audienceSize)
        return;
    if (m_presenting && m_textSize == before)
        setTextSize(m_audienceSize);
    else if (!m_presenting && m_otherTextSize == before)
        m_otherTextSize = m_audienceSize;
}

void Appearance::setLanguage(const QString &language)
{
    Language::use(language);
    for (QAction *action : m_languages->actions())
        action->setChecked(action->data().toString() == Language::current());
}

void Appearance::setTextSize(int percent)
{
    m_textSize = qBound(80, percent, 250);
    applyTextSize(m_textSize);
    Q_EMIT textSizeChanged();
}

void Appearance::retranslate()
{
    m_actions.retranslate();
    m_switchLanguage->setText(Language::current() == u"ko" ? QStringLiteral("English") : QStringLiteral("한국어"));
    m_schemeMenu->setTitle(tr("Theme"));
    m_languageMenu->setTitle(tr("Language"));
}

void Appearance::restore()
{
    setScheme(savedScheme());
    m_textSize = savedTextSize();
    setAnimated(QSettings().value(QStringLiteral("animations"), true).toBool());
    const int chosen = QSettings().value(kPresentationTextSize, kOnSmallScreen).toInt();
    m_otherTextSize = chosen == kOnSmallScreen ? m_audienceSize : chosen;
    setLanguage(Language::current());
}

void Appearance::save(QSettings &settings) const
{
    settings.setValue(QStringLiteral("language"), Language::current());
    settings.setValue(QStringLiteral("scheme"), int(m_scheme));
    settings.setValue(QStringLiteral("animations"), isAnimated());
    settings.setValue(QStringLiteral("textSize"), m_presenting ? m_otherTextSize : m_textSize);
    const int forAudience = m_presenting ? m_textSize : m_otherTextSize;
    settings.setValue(kPresentationTextSize, forAudience == m_audienceSize ? kOnSmallScreen : forAudience);
}

} // namespace retrylab

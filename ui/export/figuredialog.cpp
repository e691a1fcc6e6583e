#include "export/figuredialog.h"

#include "export/figurefile.h"
#include "export/figurename.h"
#include "export/pairtext.h"
#include "support/base/errorhistory.h"
#include "support/i18n/contexts.h"
#include "widgets/windowsize.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QShortcut>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

FigureDialog::FigureDialog(const FigureContent &content, Scheme scheme, QWidget *parent)
    : ExportDialog(new QScrollArea, parent), m_content(content), m_title(new QLineEdit), m_caption(new QLineEdit),
      m_width(new QDoubleSpinBox), m_preset(new QComboBox), m_scheme(new QComboBox), m_format(new QComboBox), m_scale(new QComboBox),
      m_masked(new QCheckBox(tr("Omit process IDs and times"))),
      m_preview(findChildren<QScrollArea *>(Qt::FindDirectChildrenOnly).constFirst()), m_soon(new QTimer(this))
{
    setWindowTitle(tr("Figure"));
    m_soon->setSingleShot(true);
    connect(m_soon, &QTimer::timeout, this, &FigureDialog::draw);
    const auto drawSoon = [this] { m_soon->start(0); };

    m_preview->setObjectName(QStringLiteral("preview"));
    m_preview->setWidget(new QLabel);
    m_preview->setAlignment(Qt::AlignCenter);
    m_preview->setAccessibleName(tr("Preview"));
    auto *parts = new QWidget;
    auto *partsLayout = new QVBoxLayout(parts);
    partsLayout->setContentsMargins(0, 0, 0, 0);
    partsLayout->setSpacing(2);
    partsLayout->addWidget(new QLabel(tr("Parts")));
    for (FigurePart part : m_content.parts()) {
        auto *box = new QCheckBox(figurePartLabel(part));
        box->setObjectName(figurePartId(part));
        box->setChecked(isUsualPart(part, content));
        connect(box, &QCheckBox::toggled, this, &FigureDialog::suggestTitle);
        connect(box, &QCheckBox::toggled, this, drawSoon);
        partsLayout->addWidget(box);
        m_parts.append(box);
    }
    m_preset->addItem(tr("Page"), figurePresetId(FigurePreset::Page));
    m_preset->addItem(tr("Slide (16:9)"), figurePresetId(FigurePreset::Slide));
    m_preset->addItem(tr("Printed column"), figurePresetId(FigurePreset::Column));
    for (const QString &format : figureFormats())
        m_format->addItem(format.toUpper(), format);
    m_width->setRange(FigureOptions::leastWidthMm, FigureOptions::mostWidthMm);
    m_width->setDecimals(0);
    m_width->setSuffix(tr(" mm"));
    m_width->setValue(FigureOptions().widthMm);
    m_scheme->addItem(tr("Light"), int(Scheme::Light));
    m_scheme->addItem(tr("Dark"), int(Scheme::Dark));
    m_scheme->addItem(tr("Print (greyscale)"), int(Scheme::Print));
    m_scheme->setCurrentIndex(std::max(0, m_scheme->findData(int(scheme))));
    for (int scale = kLeastScale; scale <= kMostScale; ++scale)
        m_scale->addItem(tr("%1× (%2 dpi)").arg(scale).arg(scale * 96), scale);
    m_scale->setCurrentIndex(1);
    m_masked->setChecked(true);
    m_masked->setToolTip(tr("These vary between runs. Omit them to get the same figure every time you run the experiment."));

    form().addRow(parts);
    form().addRow(tr("Title"), m_title);
    form().addRow(tr("Caption"), m_caption);
    form().addRow(tr("Size"), m_preset);
    form().addRow(tr("Width"), m_width);
    form().addRow(tr("Colours"), m_scheme);
    form().addRow(tr("Format"), m_format);
    form().addRow(tr("PNG and clipboard"), m_scale);
    form().addRow(m_masked);
    m_title->setObjectName(QStringLiteral("figureTitle"));
    suggestTitle();
    rememberChoices();
    connect(m_preset, &QComboBox::currentIndexChanged, this, [this](int preset) { m_width->setValue(figurePresetWidthMm(FigurePreset(preset))); });
    connect(m_preset, &QComboBox::currentIndexChanged, this, drawSoon);
    for (QLineEdit *line : {m_title, m_caption})
        connect(line, &QLineEdit::textChanged, this, drawSoon);
    connect(m_width, &QDoubleSpinBox::valueChanged, this, drawSoon);
    connect(m_scheme, &QComboBox::currentIndexChanged, this, drawSoon);
    connect(m_masked, &QCheckBox::toggled, this, drawSoon);
    connect(new QShortcut(QKeySequence::Copy, this), &QShortcut::activated, this, &FigureDialog::copy);
    resizeWithinScreen(*this, QSize(64, 40) * fontMetrics().height());
    drawSoon();
}

/// The verdict of one setting must not head the table of all settings. A title that the user has typed stays.
void FigureDialog::suggestTitle()
{
    const bool showsOnlyLevels = options().parts == QList{FigurePart::Levels};
    const QString title = showsOnlyLevels ? FigureText::tr("Data at risk in a power cut") : defaultFigureTitle(m_content);
    if (std::exchange(m_suggestedTitle, title) == m_title->text())
        m_title->setText(title);
}

void FigureDialog::rememberChoices()
{
    const QSettings settings;
    const auto keyOf = [](const QObject *field) { return QStringLiteral("figure/") + field->objectName(); };
    for (const auto &[box, name] : {std::pair(m_preset, "preset"), std::pair(m_scheme, "colours"), std::pair(m_format, "format"),
                                    std::pair(m_scale, "scale")}) {
        box->setObjectName(QLatin1StringView(name));
        const QString stored = settings.value(keyOf(box)).toString();
        if (const int index = box->findData(stored, Qt::UserRole, Qt::MatchFixedString); index >= 0)
            box->setCurrentIndex(index);
        connect(box, &QComboBox::currentIndexChanged, this, [field = box, keyOf] { QSettings().setValue(keyOf(field), field->currentData()); });
    }
    m_masked->setObjectName(QStringLiteral("masked"));
    for (QCheckBox *box : m_parts + QList{m_masked}) {
        box->setChecked(settings.value(keyOf(box), box->isChecked()).toBool());
        connect(box, &QCheckBox::toggled, this, [box, keyOf](bool isChecked) { QSettings().setValue(keyOf(box), isChecked); });
    }
    m_width->setObjectName(QStringLiteral("width"));
    const double width = settings.value(keyOf(m_width)).toDouble();
    m_width->setValue(width >= FigureOptions::leastWidthMm ? width : figurePresetWidthMm(FigurePreset(m_preset->currentIndex())));
    connect(m_width, &QDoubleSpinBox::valueChanged, this, [this, keyOf](double value) { QSettings().setValue(keyOf(m_width), value); });
}

FigureOptions FigureDialog::options() const
{
    FigureOptions options;
    const QList<FigurePart> there = m_content.parts();
    for (int i = 0; i < there.size(); ++i) {
        if (m_parts[i]->isChecked())
            options.parts << there[i];
    }
    options.title = m_title->text();
    options.caption = m_caption->text();
    options.widthMm = m_width->value();
    options.isSlide = FigurePreset(m_preset->currentIndex()) == FigurePreset::Slide;
    options.scheme = Scheme(m_scheme->currentData().toInt());
    options.masked = m_masked->isChecked();
    return options;
}

/// As large as it has room, and as sharp as the screen.
void FigureDialog::draw()
{
    const Figure figure(m_content, options());
    const qreal ratio = devicePixelRatioF();
    const qreal room = m_preview->width() - m_preview->verticalScrollBar()->sizeHint().width() - 4;
    QImage image = figureImage(figure, std::min(kMostScale, int(std::ceil(ratio * std::max(1.0, room / figure.size().width())))));
    const int width = int(std::min(room, figure.size().width() * 1.5) * ratio);
    image = image.scaledToWidth(std::max(100, width), Qt::SmoothTransformation);
    image.setDevicePixelRatio(ratio);
    auto *label = qobject_cast<QLabel *>(m_preview->widget());
    label->setPixmap(QPixmap::fromImage(image));
    label->adjustSize();
    const auto drawable = checkCharacters(figure);
    tell(drawable ? QString() : recordError(drawable.error()));
}

void FigureDialog::resizeEvent(QResizeEvent *event)
{
    ExportDialog::resizeEvent(event);
    m_soon->start(0);
}

QString FigureDialog::suggestedName() const
{
    return figureFileName(m_content, options().parts) + u'.' + m_format->currentData().toString();
}

QString FigureDialog::filters() const
{
    return tr("Images (*.png *.pdf *.svg)");
}

void FigureDialog::saveAs(const QString &path)
{
    const QString format = QFileInfo(path).suffix().toLower();
    if (!figureFormats().contains(format))
        return tell(Error{ErrorCode::UnknownFormat, path, figureFormats().join(QStringLiteral(", "))}.text());
    const auto file = figureData(Figure(m_content, options()), format, m_scale->currentData().toInt());
    if (file)
        write(path, *file);
    else
        tell(recordError(file.error()));
}

/// As pixels for every program, and as SVG for those that take it.
void FigureDialog::copy()
{
    const Figure figure(m_content, options());
    const auto svg = figureData(figure, u"svg", 1);
    if (!svg)
        return tell(recordError(svg.error()));
    auto *copied = new QMimeData;
    copied->setImageData(figureImage(figure, m_scale->currentData().toInt()));
    copied->setData(QStringLiteral("image/svg+xml"), *svg);
    QGuiApplication::clipboard()->setMimeData(copied);
    tell(tr("Copied."));
}

} // namespace retrylab

#include "views/durability/filesettingsfield.h"

#include "widgets/card.h"
#include "widgets/pagecolumns.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/textwidgets.h"

#include <QEvent>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr std::array kJournalSegments{Journal::Delete, Journal::Wal, Journal::Truncate, Journal::Persist};
}

FileSettingsField::FileSettingsField(Qt::Orientation orientation)
    : m_journal(new SegmentedControl("commitJournal", int(kJournalSegments.size()))),
      m_level(new SegmentedControl("commitLevel", int(allSynchronous().size())))
{
    auto *fields = new QBoxLayout(orientation == Qt::Vertical ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight, this);
    fields->setContentsMargins({});
    fields->setSpacing(kPageMargin);
    for (const auto &[name, control] : {std::pair(u"journal_mode"_s, m_journal), std::pair(u"synchronous"_s, m_level)}) {
        auto *title = new SectionTitle;
        title->setText(name);
        control->setAccessibleName(name);
        addTitledField(*fields, title, control);
        connect(control, &SegmentedControl::picked, this, [this] {
            Q_EMIT picked({kJournalSegments.at(std::size_t(m_journal->current())), allSynchronous()[m_level->current()]});
        });
    }
    retranslate();
}

void FileSettingsField::setSettings(const FileSettings &settings)
{
    m_journal->setCurrent(int(std::ranges::find(kJournalSegments, settings.journal) - kJournalSegments.begin()));
    m_level->setCurrent(int(allSynchronous().indexOf(settings.synchronous)));
}

void FileSettingsField::setOffersAllModes(bool offers)
{
    for (int index = 2; index < int(kJournalSegments.size()); ++index)
        m_journal->segment(index)->setVisible(offers);
}

void FileSettingsField::retranslate()
{
    for (int index = 0; index < int(kJournalSegments.size()); ++index) {
        m_journal->setSegment(index, journalWord(kJournalSegments.at(std::size_t(index))),
                              tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    }
    for (int index = 0; index < allSynchronous().size(); ++index)
        m_level->setSegment(index, synchronousWord(allSynchronous()[index]), tr("PRAGMA synchronous: when SQLite calls fsync"));
}

void FileSettingsField::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

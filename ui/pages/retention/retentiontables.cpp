#include "pages/retention/retentiontables.h"

#include "support/i18n/duration.h"
#include "views/tables/tablepanel.h"
#include "widgets/card.h"

#include <QBoxLayout>
#include <QLabel>
#include <QTableView>

namespace retrylab {

/// The page has three tables of each kind, so their accessible names include the stage.
class RetentionTables::Table : public TablePanel
{
public:
    using TablePanel::TablePanel;

    void setName(const QString &name)
    {
        m_name = name;
        view()->setAccessibleName(name);
    }

protected:
    void changeEvent(QEvent *event) override
    {
        TablePanel::changeEvent(event); // Restores the usual name.
        view()->setAccessibleName(m_name);
    }

private:
    QString m_name;
};

void RetentionTables::Stage::setTitle(const QString &text) const
{
    title->setText(text);
    jobs->setName(RetentionTables::tr("%1, jobs table").arg(text));
    requests->setName(RetentionTables::tr("%1, requests table").arg(text));
}

RetentionTables::RetentionTables(QWidget *parent) : QWidget(parent)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(kPageSpacing);
    for (Stage &stage : m_stages) {
        stage = {new QLabel, new Table(RowsModel::Table::Jobs), new Table(RowsModel::Table::Requests)};
        stage.title->setObjectName(QStringLiteral("retentionStage"));
        stage.title->setWordWrap(true);
        QFont bold = stage.title->font();
        bold.setBold(true);
        stage.title->setFont(bold);
        stage.jobs->setShowsWorker(false);
        stage.requests->setShowsWorker(false);
        for (TablePanel *table : {stage.jobs, stage.requests}) // They share the height that is left, without asking for more.
            table->view()->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        auto *card = new Card({});
        auto *row = new QHBoxLayout;
        row->setSpacing(kPageSpacing);
        row->addWidget(stage.title, 2);
        row->addWidget(stage.jobs, 3);
        row->addWidget(stage.requests, 6);
        card->contents().addLayout(row);
        layout->addWidget(card, 1);
    }
}

void RetentionTables::setRun(const Recording &run)
{
    Moment now(run.experiment), afterFirst, beforeRetry;
    for (const Event &event : run.events) {
        if (event.kind == EventKind::RequestSent && event.tryNo == 2)
            beforeRetry = now;
        now.apply(event);
        if (event.kind == EventKind::FileRead)
            afterFirst = now;
    }
    const QString delay = durationText(run.experiment.retryAfterSeconds.value_or(0) * 1000);
    const bool hasExpired = beforeRetry.counts().records < afterFirst.counts().records;
    const std::array<std::pair<QString, const Moment *>, 3> stages{
        {{tr("1. After the first attempt"), &afterFirst},
         {(hasExpired ? tr("2. After %1: the record has expired") : tr("2. After %1: the record is still there")).arg(delay),
          &beforeRetry},
         {tr("3. After the retry"), &now}}};
    for (std::size_t i = 0; i < stages.size(); ++i) {
        m_stages[i].setTitle(stages[i].first);
        m_stages[i].jobs->show(*stages[i].second);
        m_stages[i].requests->show(*stages[i].second);
        m_stages[i].jobs->setPlaceholder({});
        m_stages[i].requests->setPlaceholder({});
    }
}

void RetentionTables::showQuestions(qint64 retryAfterSeconds)
{
    struct Texts
    {
        QString title, jobs, requests;
    };
    const std::array<Texts, 3> stages{
        {{tr("1. After the first attempt"), tr("The first attempt commits a job…"), tr("…and its completion record.")},
         {tr("2. After %1").arg(durationText(retryAfterSeconds * 1000)), tr("Jobs do not expire."),
          tr("Is the record still there?")},
         {tr("3. After the retry"), tr("One job or two?"), tr("Which job does the record name?")}}};
    const Moment nothing;
    for (std::size_t i = 0; i < stages.size(); ++i) {
        m_stages[i].setTitle(stages[i].title);
        m_stages[i].jobs->show(nothing);
        m_stages[i].requests->show(nothing);
        m_stages[i].jobs->setPlaceholder(stages[i].jobs);
        m_stages[i].requests->setPlaceholder(stages[i].requests);
    }
}

} // namespace retrylab

// The table of experiment fields, and the table of event kinds.
#include "model/events/eventkinds.h"
#include "model/experiment/experimentfields.h"
#include "support/randomruns.h"

using namespace retrylab;

class TestExperimentFields : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void textRoundTrips()
    {
        for (const ExperimentField &field : experimentFields()) {
            QStringList texts = field.choices() << field.text(Experiment());
            if (field.isNumber())
                texts << QString::number(field.range.low) << QString::number(field.range.high);
            if (field.isFlag())
                texts << "true"
                      << "false";
            Experiment experiment;
            for (const QString &text : std::as_const(texts)) {
                QVERIFY2(field.setText(experiment, text), qPrintable(text));
                QCOMPARE(field.text(experiment), text);
            }
        }
    }

    void invalidTextChangesNothing()
    {
        for (const ExperimentField &field : experimentFields()) {
            if (std::holds_alternative<QString Request::*>(field.member))
                continue;
            QStringList texts{"nonsense", "-1", "1.5", "99999999999"};
            if (field.isNumber())
                texts << "" << QString::number(field.range.low - 1) << QString::number(field.range.high + 1);
            Experiment experiment;
            for (const QString &text : std::as_const(texts))
                QVERIFY2(!field.setText(experiment, text), qPrintable(text));
            QVERIFY(experiment == Experiment());
        }
    }

    void optionsFindTheirFields()
    {
        Experiment experiment;
        QVERIFY(experimentFieldForOption(u"lock-wait")->setText(experiment, "7"));
        QVERIFY(experimentFieldForOption(u"journal")->setText(experiment, "wal"));
        QCOMPARE(experiment.file, (FileSettings{Journal::Wal, Synchronous::Full, 7}));
        QCOMPARE(experimentFieldForOption(u"retry-as")->choices().join(' '), "same new-number upper-case other-order");
        QVERIFY(!experimentFieldForOption(u"format"));
        QVERIFY(!experimentFieldForOption(u""));
    }

    void searchKeepsTheServerAndTheClientPolicy()
    {
        QRandomGenerator random(1);
        for (int i = 0; i < 200; ++i) {
            const Experiment any = generateAnyExperiment(random);
            Experiment expected;
            expected.design = any.design;
            expected.file = any.file;
            expected.service = any.service;
            expected.receiverRecognises = any.receiverRecognises;
            expected.relays = any.relays;
            expected.request = any.request;
            expected.policy = any.policy;
            expected.firstTryDelayMs = any.firstTryDelayMs;
            QVERIFY2(settingsForSearch(any) == expected, qPrintable(settingsSummary(any)));
        }
    }

    void eventKindsHaveUniqueNames()
    {
        for (int kind = 0; kind <= int(EventKind::Failed); ++kind)
            QVERIFY(eventKindFromName(eventKindName(EventKind(kind))) == EventKind(kind));
        QVERIFY(!eventKindFromName(u"nonsense"));
    }
};

RETRYLAB_TEST(TestExperimentFields)
#include "tst_experimentfields.moc"

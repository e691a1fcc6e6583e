#include "export/webpage/pagecommit.h"

#include "narration/commitscene.h"
#include "narration/committext.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString toneClass(VerdictTone tone)
{
    return QStringList{{}, u"safe"_s, u"uncertain"_s, u"harm"_s}.at(int(tone));
}

QJsonArray stepElements(const CommitAnalysis &commit, int cut)
{
    const AnalysedCut &own = commit.cuts[cut];
    QJsonArray list{u"ol"_s, u"operations"_s};
    const QJsonArray mark{u"li"_s, u"here"_s, u"✕ "_s + powerCutMarkText()};
    if (own.step < 0)
        list << mark;
    for (int index = 0; index < commit.steps.size(); ++index) {
        const CommitStep &step = commit.steps[index];
        if (step.isInCheckpoint() && !commit.steps[index - 1].isInCheckpoint())
            list << QJsonArray{u"li"_s, u"omitted"_s, checkpointTitle()};
        if (step.neededLevel)
            list << QJsonArray{u"li"_s, u"omitted"_s, QJsonArray{u"s"_s, QString(), commitStepText(step)},
                               u' ' + omittedSyncNote(step)};
        else
            list << QJsonArray{u"li"_s, step.isSync() ? u"sync"_s : QString(), commitStepText(step)};
        if (index == own.step)
            list << mark;
    }
    return list;
}

QJsonArray layerElements(const CommitScene::Layer &layer, const QString &cssClass)
{
    QJsonArray box{u"div"_s, u"layer "_s + cssClass,
                   QJsonArray{u"p"_s, u"heading"_s, QJsonArray{u"b"_s, QString(), layer.title}, u' ' + layer.note}};
    for (const CommitScene::File &file : layer.files) {
        QJsonArray tiles{u"div"_s, file.mayNotExist ? u"tiles doubtful"_s : u"tiles"_s};
        for (const CommitScene::Tile &tile : file.tiles) {
            const QString look = QStringList{u"blank"_s, u"old"_s, u"written"_s, u"maybe"_s, u"damaged"_s}.at(int(tile.look));
            tiles << QJsonArray{u"span"_s, look, QJsonArray{u"b"_s, QString(), tile.name}, u' ' + tile.word};
        }
        box << QJsonArray{u"div"_s, QString(), QJsonArray{u"code"_s, QString(), file.name}, tiles,
                          QJsonArray{u"p"_s, toneClass(file.noteTone), file.note}};
    }
    return box;
}

} // namespace

QJsonArray commitElements(const CommitAnalysis &commit, int cut)
{
    const AnalysedCut &own = commit.cuts[cut];
    const CommitScene scene = commitScene(commit, cut);
    QJsonArray cards{u"div"_s, u"cards"_s};
    for (int outcome = 0; outcome < own.outcomes.size(); ++outcome) {
        const Verdict verdict = own.outcomes[outcome].verdict;
        cards << QJsonArray{u"p"_s, QString(), QJsonArray{u"b"_s, toneClass(verdictTone(verdict)), verdictLabel(verdict)},
                            u' ' + commitOutcomeText(commit, cut, outcome)};
    }
    return {u"div"_s, u"commit"_s, stepElements(commit, cut),
            QJsonArray{u"div"_s, u"pages"_s, QJsonArray{u"p"_s, QString(), commitHeadline(commit, cut).detail},
                       layerElements(scene.cache, u"cache"_s), layerElements(scene.disk, u"disk"_s),
                       QJsonArray{u"p"_s, QString(), scene.legend}, QJsonArray{u"p"_s, u"sync"_s, commitOutcomesTitle(own)},
                       cards}};
}

QByteArray htmlOfElements(const QJsonArray &element)
{
    const QByteArray tag = element[0].toString().toLatin1(), cssClass = element[1].toString().toLatin1();
    QByteArray html = '<' + tag + (cssClass.isEmpty() ? QByteArray() : " class=\"" + cssClass + '"') + '>';
    for (qsizetype child = 2; child < element.size(); ++child)
        html += element[child].isArray() ? htmlOfElements(element[child].toArray())
                                         : element[child].toString().toHtmlEscaped().toUtf8();
    return html + "</" + tag + '>';
}

} // namespace retrylab

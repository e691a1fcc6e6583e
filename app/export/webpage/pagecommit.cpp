#include "export/webpage/pagecommit.h"

#include "narration/commitframes.h"
#include "narration/committext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString toneClass(VerdictTone tone)
{
    return QStringList{{}, u"safe"_s, u"uncertain"_s, u"harm"_s}.at(int(tone));
}

QJsonArray stepElements(const CommitAnalysis &commit, const CommitFrame &frame)
{
    QJsonArray list{u"ol"_s, u"operations"_s};
    const QJsonArray mark{u"li"_s, u"here"_s, u"✕ "_s + powerCutMarkText()};
    if (frame.isPowerCut && frame.step < 0)
        list << mark;
    for (int index = 0; index < commit.steps.size(); ++index) {
        const CommitStep &step = commit.steps[index];
        const QString place = index > frame.step                         ? u"ahead"_s
                              : index == frame.step && !frame.isPowerCut ? u"current"_s
                                                                         : QString();
        if (step.isInCheckpoint() && !commit.steps[index - 1].isInCheckpoint())
            list << QJsonArray{u"li"_s, u"omitted"_s, checkpointTitle()};
        if (step.neededLevel)
            list << QJsonArray{u"li"_s, u"omitted"_s, QJsonArray{u"s"_s, QString(), commitStepText(step)},
                               u' ' + omittedSyncNote(step)};
        else
            list << QJsonArray{u"li"_s, step.isSync() ? place + u" sync"_s : place, commitStepText(step)};
        if (frame.isPowerCut && index == frame.step)
            list << mark;
    }
    return list;
}

/// A page that the layer did not have in the previous frame moves into its place.
QJsonArray tileElements(const CommitScene::File &file, const CommitScene::File &previous)
{
    QJsonArray tiles{u"div"_s, file.mayNotExist ? u"tiles doubtful"_s : u"tiles"_s};
    for (qsizetype index = 0; index < file.tiles.size(); ++index) {
        const CommitScene::Tile &tile = file.tiles[index];
        QString look = QStringList{u"blank"_s, u"old"_s, u"written"_s, u"maybe"_s, u"damaged"_s}.at(int(tile.look));
        const bool isWhole = tile.look == CommitScene::Look::Old || tile.look == CommitScene::Look::New;
        if (isWhole && previous.tiles.value(index).look != tile.look)
            look += u" arriving"_s;
        tiles << QJsonArray{u"span"_s, look, QJsonArray{u"b"_s, QString(), tile.name}, u' ' + tile.word};
    }
    return tiles;
}

QJsonArray layerElements(const CommitScene::Layer &layer, const CommitScene::Layer &previous, const QString &cssClass)
{
    QJsonArray box{u"div"_s, u"layer "_s + cssClass,
                   QJsonArray{u"p"_s, u"heading"_s, QJsonArray{u"b"_s, QString(), layer.title}, u' ' + layer.note}};
    for (std::size_t index = 0; index < layer.files.size(); ++index) {
        const CommitScene::File &file = layer.files[index];
        box << QJsonArray{u"div"_s, QString(), QJsonArray{u"code"_s, QString(), file.name},
                          tileElements(file, previous.files[index]), QJsonArray{u"p"_s, toneClass(file.noteTone), file.note}};
    }
    return box;
}

QJsonArray outcomeElements(const CommitAnalysis &commit, int cut)
{
    const AnalysedCut &own = commit.cuts[cut];
    QJsonArray cards{u"div"_s, u"cards"_s, QJsonArray{u"p"_s, u"heading sync"_s, commitOutcomesTitle(own)}};
    for (int outcome = 0; outcome < own.outcomes.size(); ++outcome) {
        const Verdict verdict = own.outcomes[outcome].verdict;
        cards << QJsonArray{u"p"_s, QString(), QJsonArray{u"b"_s, toneClass(verdictTone(verdict)), verdictLabel(verdict)},
                            u' ' + commitOutcomeText(commit, cut, outcome)};
    }
    return cards;
}

QJsonArray frameElements(const CommitAnalysis &commit, const CommitFrame &frame, const CommitScene &previous)
{
    QJsonArray pages{
        u"div"_s,
        u"pages"_s,
        QJsonArray{u"p"_s, u"narration"_s, QJsonArray{u"b"_s, QString(), frame.headline.text}, u' ' + frame.headline.detail},
        layerElements(frame.scene.cache, previous.cache, frame.isPowerCut ? u"wiped"_s : QString()),
        layerElements(frame.scene.disk, previous.disk, u"disk"_s),
        QJsonArray{u"p"_s, u"omitted"_s, frame.scene.legend}};
    if (frame.isPowerCut)
        pages << outcomeElements(commit, frame.cut);
    return {u"div"_s, u"commit"_s, stepElements(commit, frame), pages};
}

} // namespace

QJsonArray commitFrameElements(const CommitAnalysis &commit, const CommitCut &cut)
{
    const QList<CommitFrame> frames = commitFrames(commit, commit.indexOf(cut));
    QJsonArray elements;
    for (qsizetype index = 0; index < frames.size(); ++index)
        elements << frameElements(commit, frames[index], frames[std::max<qsizetype>(0, index - 1)].scene);
    return elements;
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

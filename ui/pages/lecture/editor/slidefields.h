#pragma once

#include "pages/lecture/editor/slidechoices.h"

#include <QHash>
#include <QWidget>

class QCheckBox;
class QLabel;
class QToolButton;

namespace retrylab {

class FieldColumn;
class LectureDocument;
class PlainCombo;
class SentenceField;

/// The labelled fields of the selected slide. Each change goes straight to the document.
class SlideFields : public QWidget
{
    Q_OBJECT
public:
    /// `titleAt` names the slide in a row.
    SlideFields(LectureDocument &document, std::function<QString(int)> titleAt);

    /// Keeps the wheel from changing a field while it scrolls this column.
    void guardIn(FieldColumn &column);
    /// Puts a link in the place of the answer's texts, because the class may see the window.
    void setAnswerHidden(bool hidden);
    void focusTitle();

Q_SIGNALS:
    /// The user has turned to a field that only the question or only the answer shows.
    void sideWanted(bool isAnswer);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    SentenceField *addText(const char *name, QString SavedRun::*text);
    PlainCombo *addChoices(const char *name);
    QCheckBox *addSwitch(const char *name, bool SlideOptions::*option);
    void addLabelled(QWidget *field, const char *name);
    void describe(QWidget *field, const QString &label, const QString &tip);
    void setShown(QWidget *field, bool shown);
    void setChoices(PlainCombo *field, const QList<SlideChoice> &choices);
    void edit(const std::function<void(SavedRun &)> &change, const QString &field = {});
    void showSlide();
    void showTexts(const SavedRun &slide);
    void showOptions(const SavedRun &slide);
    void retranslate();

    LectureDocument &m_document;
    std::function<QString(int)> m_titleAt;
    QHash<const QWidget *, QLabel *> m_labels;
    QHash<const PlainCombo *, QList<SlideChoice>> m_choices;
    SentenceField *m_title, *m_caption, *m_wording, *m_answerTitle, *m_conclusion;
    PlainCombo *m_question, *m_moment, *m_picture, *m_comparison;
    QCheckBox *m_live, *m_optional;
    QToolButton *m_reveal;
    QLabel *m_warning;
    bool m_isTyping = false, m_isAnswerHidden = false;
};

} // namespace retrylab

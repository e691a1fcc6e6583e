#include "classroom/gradebook/uploadsteps.h"

#include "support/i18n/contexts.h"

namespace retrylab {

QStringList uploadSteps(LearningPlatform platform)
{
    QStringList steps;
    if (platform == LearningPlatform::Moodle) {
        steps << ProgramText::tr("On the assignment’s submissions page, choose “Upload grading worksheet” and add the copy. "
                                 "Moodle must be in the worksheet’s language.")
              << ProgramText::tr("Tick “Allow updating records that have been modified more recently in Moodle than in the "
                                 "spreadsheet”, or Moodle may skip every score. Upload, check the preview and confirm.")
              << ProgramText::tr("For the feedback pages, then choose “Upload multiple feedback files in a zip” and add "
                                 "moodle-feedback.zip, which is saved with the pages.");
    } else {
        steps << ProgramText::tr("In the course’s Grades, choose “Import” and upload the copy.")
              << ProgramText::tr("Check the preview, and press “Save Changes”.");
    }
    for (qsizetype step = 0; step < steps.size(); ++step)
        steps[step].prepend(QStringLiteral("%1. ").arg(step + 1));
    return steps;
}

} // namespace retrylab

#pragma once

#include "model/experiment/experiment.h"

#include <array>
#include <optional>

// The settings that decide how a run ends, in the current language.
namespace retrylab {

class Moment;
struct Recording;

/// "Design: …", "Clients: …" and so on. A setting that has no effect on this experiment is left out.
QStringList decidingSettings(const Experiment &experiment);
/// The further settings on which the answer to a question can depend, such as the length of a lease.
QStringList detailedSettings(const Experiment &experiment);
/// decidingSettings() for a run, in which the power may also have been cut by hand, followed by interventionsIn().
/// The design is first.
QStringList runSettings(const Recording &run);
/// " (WAL, NORMAL)", for the name of a run that has a power cut or an unusual synchronous level. Otherwise empty.
QString durabilitySuffix(const Recording &run);
/// The entries of decidingSettings() that both have.
QStringList commonSettings(const Experiment &first, const Experiment &second);
/// The settings that are equal in both runs and have an effect on either, except those that pairTitles() names.
QStringList sharedSettings(const Moment &first, const Moment &second);
/// The settings of `own` that `other` does not share, unless they have no effect on either.
QStringList differingSettings(const Experiment &own, const Experiment &other);
/// What sets each of two runs apart, if they have the same design and crash, and differ in a setting.
std::optional<std::array<QString, 2>> settingDifference(const Experiment &first, const Experiment &second);
/// The headings of two compared runs: settingDifference(), or else the label of each and the settings that the other does not
/// share.
std::array<QString, 2> pairTitles(const Moment &first, const Moment &second);
/// The faults that the experiment injects besides the crash at its kill point.
QStringList otherFaults(const Experiment &experiment);
/// One entry for each difference, such as "journal: WAL → DELETE". Of two long values, it has only the new one.
QStringList changedSettings(const Experiment &before, const Experiment &after);
/// The entries as one text, which wraps only between them.
QString settingsLine(QStringList settings);

} // namespace retrylab

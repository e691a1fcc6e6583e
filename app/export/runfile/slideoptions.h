#pragma once

#include "support/base/enumnames.h"

namespace retrylab {

/// How a lecture presents a run.
struct SlideOptions
{
    enum class Question { None, Jobs, Emails, Charges, RowsAfterCrash, LastReply, Outcome, Retry };
    enum class AskedAt { Start, BeforeCrash, AfterCrash };

    Question question = Question::None;
    AskedAt askedAt = AskedAt::Start;
    bool showsTimeline = true;
    bool showsTables = true;
    bool showsStorage = false;
    bool isOptional = false; ///< A presenter who is short of time can skip it.
    bool runsLive = false;   ///< A presentation executes it again instead of replaying its events.
    /// The selected request of a run with many, or -1. Requests are counted from 0, in the order in which clients first sent
    /// them.
    int request = -1;

    /// Whether the class sees only what the client sees until it has voted, at the client's first timeout. Until then, nothing
    /// may show the fault: not the settings, the steps, the trace or the tables.
    bool isCovered() const { return question == Question::Retry; }
    bool operator==(const SlideOptions &) const = default;
};

template<>
inline constexpr auto enumNames<SlideOptions::Question> = nameTable<SlideOptions::Question>({
    {SlideOptions::Question::None, u"none"},
    {SlideOptions::Question::Jobs, u"jobs"},
    {SlideOptions::Question::Emails, u"emails"},
    {SlideOptions::Question::Charges, u"charges"},
    {SlideOptions::Question::RowsAfterCrash, u"rows-after-crash"},
    {SlideOptions::Question::LastReply, u"last-reply"},
    {SlideOptions::Question::Outcome, u"outcome"},
    {SlideOptions::Question::Retry, u"retry"},
});
template<>
inline constexpr auto enumNames<SlideOptions::AskedAt> = nameTable<SlideOptions::AskedAt>({
    {SlideOptions::AskedAt::Start, u"start"},
    {SlideOptions::AskedAt::BeforeCrash, u"before-crash"},
    {SlideOptions::AskedAt::AfterCrash, u"after-crash"},
});

/// See jsonserializer.h.
template<typename Archive>
void fields(Archive &archive, SlideOptions &options)
{
    archive(u"question", options.question);
    archive(u"askedAt", options.askedAt);
    archive(u"timeline", options.showsTimeline, true);
    archive(u"tables", options.showsTables, true);
    archive(u"storage", options.showsStorage);
    archive(u"optional", options.isOptional);
    archive(u"live", options.runsLive);
    archive(u"request", options.request, -1);
}

} // namespace retrylab

#pragma once

#include <QCoreApplication>

// Translation contexts shared by several files. A class's own strings use the class as their context, and strings used in only
// one file use a context declared there.
namespace retrylab {

struct CodeText
{
    Q_DECLARE_TR_FUNCTIONS(Code)
};
struct CommandLineText
{
    Q_DECLARE_TR_FUNCTIONS(CommandLine)
};
struct DesignText
{
    Q_DECLARE_TR_FUNCTIONS(Design)
};
struct FigureText
{
    Q_DECLARE_TR_FUNCTIONS(Figure)
};
struct LessonText
{
    Q_DECLARE_TR_FUNCTIONS(Lesson)
};
struct PlatformText
{
    Q_DECLARE_TR_FUNCTIONS(Platform)
};
struct PowerCutText
{
    Q_DECLARE_TR_FUNCTIONS(PowerCut)
};
struct ProgramText
{
    Q_DECLARE_TR_FUNCTIONS(Program)
};
struct TimelineText
{
    Q_DECLARE_TR_FUNCTIONS(Timeline)
};
struct WebPageText
{
    Q_DECLARE_TR_FUNCTIONS(WebPage)
};

} // namespace retrylab

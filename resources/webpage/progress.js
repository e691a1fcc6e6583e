// The reader's place and predictions. They survive a reload and Back, and are gone when the tab closes.

const isEmbedded = window.top !== window;

/// A browser can deny storage and the history, for example in a sandboxed frame. Undefined if it does.
function unlessDenied(action) {
    try {
        return action();
    } catch {
        return undefined;
    }
}

const storedProgress = () => unlessDenied(() => JSON.parse(sessionStorage.getItem(pageId))) ?? history.state?.[pageId];

/// The current run and language, and for each run that was opened: {at, reached, said, isOver}.
const progress = {runs: {}, ...storedProgress()};

/// Other frames of the tab may show other runs of the same page, so it replaces only this run. Without storage, the history
/// entry keeps the progress.
function saveProgress(run, language, place) {
    Object.assign(progress, {run, language});
    progress.runs[run] = place;
    try {
        sessionStorage.setItem(pageId, JSON.stringify({run, language, runs: {...storedProgress()?.runs, [run]: place}}));
    } catch {
        unlessDenied(() => history.replaceState({[pageId]: progress}, ''));
    }
}

/// The address of the first run ends in #1. Undefined if the address names none.
function runInAddress() {
    const run = Number(location.hash.slice(1)) - 1;
    return run in runs ? run : undefined;
}

/// In an embedded page, Back belongs to the page around it.
function showInAddress(run) {
    const method = isEmbedded || runInAddress() === undefined ? 'replaceState' : 'pushState';
    if (runs.length > 1 && run !== runInAddress())
        unlessDenied(() => history[method](history.state, '', `${location.href.split('#')[0]}#${run + 1}`));
}

# fish completion for retrylab. Commands, options and designs are read from the program's output.
function __retrylab_words
    set -l words (commandline -opc)
    set -l overview (retrylab --lang en --help 2>/dev/null)
    if test (count $words) -eq 1
        echo window
        string replace -rf '^  retrylab ([a-z][a-z-]*).*' '$1' -- $overview
    else if string match -q -- '-*' (commandline -ct)
        retrylab $words[2] --help 2>/dev/null | string match -ra -- '--[a-z][a-z-]+'
    else if test (count $words) -eq 2
        string replace -rf "^  retrylab $words[2] ([a-z][a-z-]*) .*" '$1' -- $overview
        if string match -q -- "  retrylab $words[2] DESIGN*" $overview
            retrylab designs --format csv 2>/dev/null | string replace -rf '^([a-z][a-z-]*),.*' '$1' | string match -v id
        end
    end
end
complete -c retrylab -a '(__retrylab_words)'

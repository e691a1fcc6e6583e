# fish completion for retrylab. The program computes the candidates from its command table.
function __retrylab_words
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l found (retrylab __complete -- $words[2..-1] "$current" 2>/dev/null)
    if set -q found[1]
        printf '%s\n' $found
    else
        __fish_complete_path "$current"
    end
end
complete -c retrylab -f -a '(__retrylab_words)'

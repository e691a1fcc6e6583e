# bash completion for retrylab. Commands, options and designs are read from the program's output.
_retrylab()
{
    local program=${COMP_WORDS[0]} subcommand=${COMP_WORDS[1]} current=${COMP_WORDS[COMP_CWORD]} overview words
    overview=$("$program" --lang en --help 2>/dev/null)
    if [ "$COMP_CWORD" -eq 1 ]; then
        words="window $(sed -n 's/^  retrylab \([a-z][a-z-]*\).*/\1/p' <<<"$overview")"
    elif [[ $current == -* ]]; then
        words=$("$program" "$subcommand" --help 2>/dev/null | grep -oE -- '--[a-z][a-z-]+')
    elif [ "$COMP_CWORD" -eq 2 ]; then
        words=$(sed -n "s/^  retrylab $subcommand \([a-z][a-z-]*\) .*/\1/p" <<<"$overview")
        if grep -q "^  retrylab $subcommand DESIGN" <<<"$overview"; then
            words=$("$program" designs --format csv 2>/dev/null | sed '1d; s/,.*//')
        fi
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o default -F _retrylab retrylab

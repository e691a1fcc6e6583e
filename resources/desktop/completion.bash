# bash completion for retrylab. The program computes the candidates from its command table.
_retrylab()
{
    mapfile -t COMPREPLY < <("${COMP_WORDS[0]}" __complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _retrylab retrylab

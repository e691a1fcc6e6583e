#compdef retrylab
# The program computes the candidates from its command table.
local -a found=(${(f)"$($words[1] __complete -- "${(@Q)words[2,CURRENT]}" 2>/dev/null)"})
(( $#found )) && compadd -- $found || _files

#compdef retrylab
# Commands, options and designs are read from the program's output.
local overview=$($words[1] --lang en --help 2>/dev/null)
local -a found
if (( CURRENT == 2 )); then
    found=(window $(sed -n 's/^  retrylab \([a-z][a-z-]*\).*/\1/p' <<<$overview))
elif [[ $words[CURRENT] == -* ]]; then
    found=($($words[1] $words[2] --help 2>/dev/null | grep -oE -- '--[a-z][a-z-]+'))
elif (( CURRENT == 3 )); then
    found=($(sed -n "s/^  retrylab $words[2] \([a-z][a-z-]*\) .*/\1/p" <<<$overview))
    if grep -q "^  retrylab $words[2] DESIGN" <<<$overview; then
        found=($($words[1] designs --format csv 2>/dev/null | sed '1d; s/,.*//'))
    fi
fi
(( $#found )) && compadd -- ${(u)found} || _files

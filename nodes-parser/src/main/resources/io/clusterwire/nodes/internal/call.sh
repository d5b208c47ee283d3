set -fu
errors=$(mktemp 2>/dev/null) || errors=/dev/null
trap '[ "$errors" = /dev/null ] || rm -f "$errors"' EXIT
trap 'exit 130' HUP INT TERM
cr=$(printf '\r')

say() {
    printf '%s\n' "$*"
}

# limited COMMAND...: runs a command for at most $reply_limit seconds.
limited() {
    if command -v timeout >/dev/null; then
        timeout "$reply_limit" "$@"
        return
    fi
    { "$@" <&3 & } 3<&0
    call_pid=$!
    (sleep "$reply_limit" && kill "$call_pid") >/dev/null 2>&1 &
    wait "$call_pid"
    set -- $?
    kill $! 2>/dev/null
    return "$1"
}

# call [ID@]HOST:PORT WORD...: sets $reply to the reply. Without one it fails, and $reply is the reason.
# With the words - DATABASE LINES, it sends several commands on one connection.
call() {
    called=${1#*@}
    shift
    if [ "$1" = -x ]; then # The last word is the password, which stays out of the process list.
        reply=$(printf %s "${REDISCLI_AUTH-${VALKEYCLI_AUTH-}}" | cli -h "${called%:*}" -p "${called##*:}" "$@" 2>"$errors")
    elif [ "$1" = - ]; then
        reply=$(say "$3" | cli -h "${called%:*}" -p "${called##*:}" -n "$2" 2>"$errors")
    else
        reply=$(cli -h "${called%:*}" -p "${called##*:}" "$@" 2>"$errors" </dev/null)
    fi
    set -- $?
    case $1 in
        0) ;;
        124 | 143) reply="no reply within $reply_limit s" ;;
        *)
            reply=$({ say "$reply"; cat "$errors"; } | sed '/^$/d; /^command terminated/d; s/^Could not connect to [^ ]* at [^ ]* //' | tail -n 1)
            reply=${reply:-exit status $1}
            ;;
    esac
    case $reply in
        NOAUTH*) reply="$reply (set REDISCLI_AUTH to the password)" ;;
        *"$cr"*) reply=$(say "$reply" | tr -d '\r') ;;
    esac
    return "$1"
}

# members LISTING FLAGS: ID@HOST:PORT of the nodes in CLUSTER NODES that have an address and none of the flags.
members() {
    say "$1" | awk -v flags=",($2)," 'NF >= 8 && ("," $3 ",") !~ flags { sub(/[@,].*/, "", $2); if ($2 ~ /.:[1-9][0-9]*$/) print $1 "@" $2 }'
}

# value NAME: a field of the INFO in $reply.
value() {
    say "$reply" | sed -n "s/^$1://p"
}

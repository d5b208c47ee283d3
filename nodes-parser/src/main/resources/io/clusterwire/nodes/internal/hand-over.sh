# hand_over SOURCE TARGET SLOTS: gives slots to the target. The source comes first: it refuses while it has keys. The
# target would not, and the source would delete them. Between the two commands the nodes redirect clients to each other,
# so the source gives up a slot only after the target has taken the previous one.
hand_over() {
    lines=$(for_slots "$3" 'CLUSTER SETSLOT' "NODE ${2%%@*}")
    permit "send to ${1#*@}: ${lines%%"$newline"*}"
    [ "$streaming" != unknown ] || find_streaming "$2"
    uninterrupted relay_slots "$@"
    look "$1"
    for slot in $(each_slot "$(slots_of "$3" in "$(owned "$me")")"); do
        uninterrupted give_slot "$1" "$2" "$slot"
    done
}

# uninterrupted COMMAND SOURCE TARGET SLOTS: a signal ends the script only when no slot is between two owners. TERM is
# not ignored, because time limits use it. It ends the command, and the target then gets what the source has given up.
uninterrupted() {
    (trap '' HUP INT; trap streaming=no TERM
        (trap 'exit 143' TERM; "$@") || { [ $? = 143 ] && relay_slots "$2" "$3" "$4"; }) || exit
}

# find_streaming NODE: sets $streaming to whether the command of --cli prints a reply before its input has ended.
find_streaming() {
    streaming=no before=$(date +%s)
    ask "$1" PING
    patience=$((2 * ($(date +%s) - before) + 3))
    if passes_input "$1" && [ -n "$work" ] && { [ -p "$work/ring" ] || mkfifo "$work/ring"; }; then
        rm -f "$work/pong" "$work/streams"
        # shellcheck disable=SC2094 # the input stays open until the reply is there
        { say PING; ! within "$patience" test -s "$work/pong" || : >"$work/streams"; } |
            cli_at "$1" --no-raw >"$work/pong" 2>"$errors"
        [ ! -e "$work/streams" ] || streaming=yes
    fi
    [ "$streaming" = no ] || return 0
    ask "$1" PING # A node that is down does not reply either.
    say "  note: the command of --cli does not stream replies, so each slot takes two more calls"
}

# pass_on LINES: prints the next line for each OK or reply to PING on standard input, and fails at an error.
# Other text is a warning of the command of --cli, or the time of a slow command.
pass_on() {
    set -- "$1$newline"
    while read -r answer; do
        case ${answer%"$cr"} in
            OK | PONG | '(error) NOPERM'*"'ping'"*) ;;
            '(error)'* | Error* | 'Could not connect'*) break ;;
            *) continue ;;
        esac
        [ -n "$1" ] || return 0
        say "${1%%"$newline"*}"
        set -- "${1#*"$newline"}"
    done
    return 1
}

# relay_slots SOURCE TARGET SLOTS: sends $lines to both nodes in turn, on two connections that stay open. PING makes the
# source wait until the target is connected. Afterwards, the target has every slot that the source has given up.
relay_slots() {
    time_limit=$((reply_limit + group_slots / slots_per_second))
    # shellcheck disable=SC2094 # a named pipe closes the ring
    [ "$streaming" = yes ] && cli_at "$1" --no-raw <"$work/ring" 2>&1 | { say PING; pass_on "$lines"; } |
        cli_at "$2" --no-raw 2>&1 | pass_on "$lines" >"$work/ring" && return
    look "$2"
    taken=$(slots_of "$(owned "$me")" outside "$(marked "$me")")
    look "$1"
    taken=$(slots_of "$taken" outside "$(marked "$me")")
    for slot in $(each_slot "$(slots_of "$3" outside "$(owned "$me"),$taken")"); do
        give_slot "$1" "$2" "$slot"
    done
}

# give_slot SOURCE TARGET SLOT: after a look at the source, which becomes a replica of the target with its last slot.
give_slot() {
    place="slot $3"
    [ "$(field 4 "$me")" = "${2%%@*}" ] || send "$1" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
    send "$2" CLUSTER SETSLOT "$3" NODE "${2%%@*}"
}

# is_idle SOURCE TARGET: whether no atomic migration runs. Sets $migrations to what the servers report.
is_idle() {
    ask "$1" CLUSTER GETSLOTMIGRATIONS
    case $reply in
        ERR*) ask "$2" CLUSTER MIGRATION STATUS ALL ;;
    esac
    migrations=$reply
    say "$migrations" | awk '$0 == "state" { getline; if ($0 !~ /^(success|completed|failed|cancell?ed)$/) exit 1 }'
}

owns() {
    look "$1"
    [ -z "$(slots_of "$2" outside "$(owned "$me")")" ]
}

# move_atomically SLOTS: moves whole slots, as Valkey 9.0 and Redis 8.4 can; fails on other servers.
move_atomically() {
    moving=$1
    set --
    for range in $(say "$moving" | tr , ' '); do
        set -- "$@" "${range%-*}" "${range#*-}"
    done
    offer "$source" CLUSTER MIGRATESLOTS SLOTSRANGE "$@" NODE "${target%%@*}"
    case $reply in
        *nknown\ subcommand*) offer "$target" CLUSTER MIGRATION IMPORT "$@" ;;
    esac
    case $reply in
        *nknown\ subcommand*) return 1 ;;
        *\ * | '') stop "$reply" ;;
    esac
    await "the migration ends" is_idle "$source" "$target"
    within 5 owns "$target" "$moving" && return
    reason=$(say "$migrations" | awk '/^(message|last_error)$/ { getline; if (NF) { print; exit } }')
    case $migrations in
        *last_error*) reason="$reason (${target#*@} retries until CLUSTER MIGRATION CANCEL ALL)" ;;
    esac
    stop "the migration failed: $reason. KEY_BY_KEY=1 moves the slots with MIGRATE instead"
}

# move SOURCE-HOST PORT ID TARGET-HOST PORT ID FIRST LAST...: moves those slots of the ranges that have not arrived yet.
move() {
    source=$3@$1:$2 target=$6@$4:$5
    shift 6
    planned=$(printf '%s-%s,' "$@")
    planned=${planned%,}
    place="slots $planned"
    say "${source#*@} -> ${target#*@}: $place"
    look "$source"
    look "$target"
    await "an earlier migration ends" is_idle "$source" "$target"
    finish_move "$source" "$target" "$planned"
    place="slots $planned"
    look "$target"
    rest=$(slots_of "$planned" outside "$(owned "$me")")
    if [ -n "$rest" ]; then
        owns "$source" "$rest" || stop "${source#*@} does not own all of $rest. Collect and plan again"
        no_third_party "$rest" "$target" "$source"
        if [ "${KEY_BY_KEY-}" = 1 ] || ! move_atomically "$rest"; then
            for slot in $(each_slot "$rest"); do
                move_slot "$source" "$target" "$slot"
            done
        fi
    fi
    settle "$source" "$target" "$planned"
    say "  done"
}

[ $# = 0 ] || stop "found the argument $1 (expected: none; this script moves the slots at once)"

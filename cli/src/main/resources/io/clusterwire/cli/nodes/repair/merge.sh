# rehearse_merge STRAY OWNER...: checks the commands that merge_keys needs.
rehearse_merge() {
    other_way="
  The keys stay where they are. Another way to keep them: SAVE at ${1#*@}, and load its data files into a server without cluster mode."
    rehearse "$1" MULTI EXEC 'CONFIG GET' 'CONFIG SET' EVAL SCAN DUMP PTTL 'MEMORY USAGE' 'CLUSTER KEYSLOT'
    passes_input "$1" || obstacle "the command of --cli does not pass on its standard input, which MULTI needs"
    inspect "$1"
    stray_counts=$counts
    require_databases "$1" "$stray_counts"
    shift
    for recipient in "$@"; do
        rehearse "$recipient" RESTORE
        require_writable "$recipient"
        require_databases "$recipient" "$stray_counts"
    done
}

# import_keys PRIMARY DATABASE LINES: stores those exported keys whose slots the primary owns.
# Sends: RESTORE
import_keys() {
    look "$1"
    batch=$({ owned "$me"; say; say "$3"; } | awk "$owned_lines_awk")
    [ -n "$batch" ] || return 0
    inspect "$1"
    require_free "$1" "$(say "$batch" | awk '{ n += $2 } END { printf "%.0f", n }')"
    require_no_obstacle
    ask "$1" - "$(say "$batch" | awk -v how="$replace" '{ print $3, $4, $5, $6, how }')" 0 -n "$2"
    stored=$(say "$reply" | grep -c '^OK')
    present=$(say "$reply" | grep -c '^BUSYKEY')
    [ $((stored + present)) = "$(say "$batch" | grep -c .)" ] \
        || stop "$called refused a key: $(say "$reply" | grep -v -e '^OK' -e '^BUSYKEY' -e '^$' | head -n 1). Collect and check again"
    copied=$((copied + stored)) shared=$((shared + present)) unplaced=$((unplaced - stored - present))
}

# merge_keys STRAY MEMBER [REPLACE]: copies the keys of a stray node to the owners of their slots. The stray node refuses reads, because it lacks
# slots. One transaction lifts that and restores it, so that no client reads old values.
# Sends: CONFIG SET
merge_keys() {
    replace=${3-} copied=0 shared=0 unplaced=0
    survey "$2" - 'fail|fail[?]|slave'
    owners=$live
    # shellcheck disable=SC2086 # one word for each node
    rehearse_merge "$1" $owners
    # shellcheck disable=SC2086
    require_service $owners
    permit "copy the keys of ${1#*@} to the owners of their slots"
    ask "$1" CONFIG GET cluster-allow-reads-when-down
    setting=$(say "$reply" | sed 1d)
    keyspace "$1"
    for database in $(databases); do
        cursor=0
        while :; do
            ask "$1" - "MULTI
CONFIG SET cluster-allow-reads-when-down yes
EVAL $(one_word "$export_keys_lua") 0 $cursor
CONFIG SET cluster-allow-reads-when-down ${setting:-no}
EXEC" 0 -n "$database"
            cursor=$(say "$reply" | sed -n 's/^cursor //p')
            [ -n "$cursor" ] || stop "$called cannot export its keys: $(say "$reply" | grep -v -e '^OK' -e '^QUEUED' -e '^$' | head -n 1)"
            exported=$(say "$reply" | awk '$3 == "RESTORE"')
            unplaced=$(say "$exported" | grep -c .)
            for recipient in $owners; do
                import_keys "$recipient" "$database" "$exported"
            done
            [ "$unplaced" -le 0 ] || stop "$unplaced keys of ${1#*@} are in slots that nobody serves. Collect and check again"
            [ "$cursor" != 0 ] || break
        done
    done
    say "  copied $copied keys from ${1#*@}; $shared more keep the values that the cluster has"
}

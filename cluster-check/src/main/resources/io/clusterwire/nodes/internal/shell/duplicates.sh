# command_for NODE DATABASE COMMAND: prints a command line that reaches a key also at a node that imports its slot.
command_for() {
    say "    printf '%s\\n' ASKING '$3' | $(cli_text_at "$1") -n $2"
}

# reading TYPE KEY: the command that reads a whole value.
reading() {
    case $1 in
        string) say "GET $2" ;;
        hash) say "HGETALL $2" ;;
        list) say "LRANGE $2 0 -1" ;;
        set) say "SMEMBERS $2" ;;
        zset) say "ZRANGE $2 0 -1 WITHSCORES" ;;
        stream) say "XRANGE $2 - +" ;;
        *) say "DUMP $2" ;;
    esac
}

# explain_duplicates OWNER OTHER DATABASE LINES: names keys with two values, and prints the commands that compare and
# resolve the first few. Each line is TYPE "KEY".
explain_duplicates() {
    say "BUSYKEY. These keys of database $3 have one value at ${1#*@}, which clients read, and another at ${2#*@}:"
    say "  $(field 2 "$4" | tr '\n' ' ')"
    say "$4" | head -n 3 | while read -r type name; do
        say "  Compare $name:"
        command_for "$1" "$3" "$(reading "$type" "$name")"
        command_for "$2" "$3" "$(reading "$type" "$name")"
        say "  Keep the value of ${1#*@}:"
        command_for "$2" "$3" "DEL $name"
        say "  Or keep the value of ${2#*@}:"
        command_for "$1" "$3" "DEL $name"
    done
    say "Then run the script again. With KEEP_OWNER_COPY=1 it keeps the values that clients read, for all such keys"
}

# ask_for_keys NODE DATABASE COMMAND KEYS: sends a command for each key, also at a node that imports their slots.
ask_for_keys() {
    ask_all "$1" "$2" "$(say "$4" | awk -v command="$3" '{ print "ASKING"; print command, $0 }')" "$size_seconds"
    reply=$(say "$reply" | sed -n 'n; p')
}

# content NODE DATABASE TYPE KEY: sets $reply to a value, in an order that does not depend on a hash table.
content() {
    ask_all "$1" "$2" "ASKING
$(reading "$3" "$4")" "$size_seconds"
    [ -z "$(first_error)" ] || return 1
    reply=$(say "$reply" | sed '1d; s/^ *[0-9]*) //')
    case $3 in
        hash) reply=$(say "$reply" | paste - - | LC_ALL=C sort) ;;
        set) reply=$(say "$reply" | LC_ALL=C sort) ;;
    esac
}

# compare_duplicates SOURCE TARGET DATABASE KEYS: finds the keys that both nodes have. Sets $spare to those with
# equal values, and $differing to lines of TYPE "KEY". Equal values can have different dumps.
compare_duplicates() {
    names=$4
    passes_input "$1" || stop "BUSYKEY. To compare the copies, the command of --cli must pass on its standard input"
    ask_for_keys "$2" "$3" DUMP "$names"
    [ -z "$(first_error)" ] || stop "BUSYKEY, and $called cannot compare the keys: $(first_error)"
    dumps=$reply
    ask_for_keys "$1" "$3" DUMP "$names"
    pairs=$(printf '%s\n\n' "$names" "$dumps" "$reply" | awk -v all="${KEEP_OWNER_COPY-}" "$duplicates_awk")
    spare=$(say "$pairs" | sed -n 's/^spare //p') differing=''
    for name in $(say "$pairs" | sed -n 's/^unsure //p'); do
        ask_for_keys "$1" "$3" TYPE "$name"
        type=${reply%% *}
        if content "$1" "$3" "$type" "$name" && first=$reply && content "$2" "$3" "$type" "$name" && [ "$reply" = "$first" ]; then
            spare="$spare
$name"
        else
            differing="$differing$type $name
"
        fi
    done
    spare=$(say "$spare" | grep .)
}

# resolve_duplicates SOURCE TARGET DATABASE OWNER KEYS: after BUSYKEY, keeps the copy that clients read of keys whose
# copies are equal, and stops if others differ.
# Sends: DEL
resolve_duplicates() {
    other=$1
    [ "$1" != "$4" ] || other=$2
    compare_duplicates "$1" "$2" "$3" "$5"
    if [ -n "$spare" ]; then
        say "  dropping second copies at ${other#*@}, which no client reads: $(say "$spare" | tr '\n' ' ' | cut -c 1-200)"
        if [ "$other" = "$1" ]; then
            ask_for_keys "$1" "$3" DEL "$spare"
        else # A client can have written since the comparison, so the source sends its value again.
            sized=$(printf '%s\n\n' "$spare" "$sized" | awk 'NF == 1 { spare[$1] } NF == 3 && $3 in spare')
            migrate_keys "$1" "$2" "$3" "$round_bytes" REPLACE
        fi
        [ -z "$(first_error)" ] || stop "$called could not resolve BUSYKEY: $(first_error)"
    fi
    [ -z "$differing" ] || stop "$(explain_duplicates "$4" "$other" "$3" "$(say "$differing" | grep .)")"
}

# A NODE is ID@HOST:PORT. SLOTS are ranges with commas, such as 0-99,200.
reply_limit=${REPLY_SECONDS:-15}
wait_limit=${WAIT_SECONDS:-600}
place=start allowed=yes can_skip=no quiet=no stop_status=1
obstacles='' other_way='' obstacle_status=1 input=unknown importer='' ongoing='' importer_advice='' migrator=''
trap 'say "interrupted. Run the script again to continue$ongoing" >&2; exit 130' HUP INT TERM

newline='
'

restart_advice="A Valkey target that a replica has replaced can take its shard back with old data. Before you start it,
  send CLUSTER BUMPEPOCH to the source, and to that replica until it replies BUMPED. Then run this in the target's
  data directory. Do not run it at a primary that has not been replaced: it would lose the keys that it has imported.
      sed -i.bak 's/.[[][0-9]*-<-[0-9a-f]*]//g' nodes.conf"

# stop TEXT: ends a step or a plan, and lists the obstacles that are known by now.
stop() {
    if [ "$allowed" = yes ]; then
        [ -z "$ongoing" ] || call_unless_hung "$migrator" PING \
            || ongoing="$newline  If $called has crashed, its atomic migration has ended. Collect and check again"
        say "stopped at $place: $*$obstacles${obstacles:+$other_way}$ongoing" >&2
        [ -z "$importer" ] || call_unless_hung "$importer" PING || say "  $called is down. $importer_advice" >&2
    else
        say "  not possible now: $*$obstacles${obstacles:+$other_way}"
    fi
    [ -z "$obstacles" ] || exit "$obstacle_status"
    exit "$stop_status"
}

# postpone TEXT: skips a repair, because a later one can make it possible. A plan stops.
postpone() {
    [ "$can_skip$obstacles" = yes ] || stop "$*"
    say "  skipped: $*"
    exit 4
}

# obstacle TEXT: notes why a step cannot run. The step goes on looking for others, up to its first change.
obstacle() {
    case $obstacles in
        *"  - $*"*) ;;
        *) obstacles="$obstacles
  - $*" ;;
    esac
}

require_no_obstacle() {
    [ -z "$obstacles" ] || stop "there are obstacles:"
}

not_checked() {
    [ "$quiet" = yes ] || say "  not checked: $*"
}

for seconds in "$reply_limit" "$wait_limit"; do
    case $seconds in
        0* | *[!0-9]*) stop "REPLY_SECONDS or WAIT_SECONDS is $seconds (expected: a whole number above 0)" ;;
    esac
done

# ask NODE WORD...: as call, but stops without a reply.
ask() {
    call "$@" && return
    case $reply in
        'no reply within'*) reply="$reply. A slow node or a large key needs a greater REPLY_SECONDS" ;;
        *'closed the connection' | *'reset by peer') reply="$reply. Run the script again, or collect and check" ;;
    esac
    stop "$called: $reply"
}

# The commands that a node is given one more second for, if they are sent together.
reads_per_second=50

# passes_input NODE: whether the command of --cli passes on its standard input. The command line client also prints no
# reply if the node is down, so a PING in the arguments tells the two apart.
passes_input() {
    for _ in 1 2; do
        [ "$input" = unknown ] || break
        ask "$1" - PING 0 --no-raw
        if [ -n "$reply" ]; then input=yes; else ask "$1" PING; fi
    done
    [ "$input" = yes ] || { input=no; return 1; }
}

# ask_all NODE DATABASE LINES [SECONDS]: sends several commands, and stops unless each has a reply. Texts are quoted in
# both directions and contain no blank, so that no byte of a key is special. The seconds are added to the time limit.
# Without standard input, each command is a call of its own: ASKING then has no effect, and no line may have a password.
ask_all() {
    commands=$(say "$3" | grep -c '')
    if [ "$2" != 0 ]; then
        ask "$1" SELECT "$2"
        [ "$reply" = OK ] || stop "$called refused SELECT $2: $reply"
    fi
    if passes_input "$1"; then
        ask "$1" - "$3" $((${4:-0} + commands / reads_per_second)) --no-raw -n "$2"
    else
        reply=$(say "$3" | while read -r words; do
            # shellcheck disable=SC2086 # the words of a command
            call "$1" - '' "${4:-0}" --quoted-input --no-raw -n "$2" $words || { say "$reply" >"$errors"; break; }
            say "$reply"
        done)
    fi
    reply=$(say "$reply" | awk -v commands="$commands" "$replies_awk") \
        || stop "${1#*@} did not reply to all of $commands commands: $(grep . "$errors" | tail -n 1)." \
            "Collect and check again"
}

# first_error: the first error among the replies of ask_all.
first_error() {
    say "$reply" | sed -n 's/^(error) //p' | head -n 1
}

# permit TEXT: comes before each change. It ends the step of a dry run, and a step that has obstacles.
permit() {
    require_no_obstacle
    [ "$allowed" = yes ] && return
    say "  its conditions hold; next it would $*"
    exit 3
}

# offer NODE WORD...: sends a command that changes something.
offer() {
    [ "$allowed$obstacles" = yes ] || permit "send to ${1#*@}: $(shift; printf %.100s "$*")"
    ask "$@"
}

# send NODE WORD...: as offer, but stops unless the node accepts it. Valkey refuses SETSLOT while a replica is slow or leaving.
send() {
    for _ in 1 2 3 4; do
        offer "$@"
        case $reply in
            OK* | BUMPED* | STILL*) return ;;
            NOREPLICAS*) ;;
            *) stop "$called refused $2 $3: $reply" ;;
        esac
    done
    stop "$called refused $2 $3: $reply Check that its replicas are synchronised, and run the script again"
}

# within SECONDS COMMAND...: repeats a command until it succeeds; fails when the time is over.
within() {
    deadline=$(($(date +%s) + $1))
    shift
    until "$@"; do
        [ "$(date +%s)" -lt "$deadline" ] || return 1
        sleep 0.2 2>/dev/null || sleep 1
    done
}

# await TEXT COMMAND...: waits until a command succeeds.
await() {
    awaited=$1
    shift
    "$@" && return
    permit "wait until $awaited"
    say "  waiting until $awaited"
    within "$wait_limit" "$@" || stop "waited $wait_limit s until $awaited. Run the script again to wait longer"
}

# look NODE: checks the id of a node. Sets $view to its CLUSTER NODES and $me to its own line.
look() {
    ask "$1" CLUSTER NODES
    view=$reply
    me=$(say "$view" | awk '$3 ~ /myself/')
    [ -n "$me" ] || stop "$called: $reply"
    [ "${me%% *}" = "${1%%@*}" ] || stop "$called has the id ${me%% *} (expected: ${1%%@*}). Collect and check again"
}

# line_of NODE: its line in $view.
line_of() {
    say "$view" | awk -v id="${1%%@*}" '$1 "" == id'
}

# members_at NODE LINES FLAGS: as members, for lines of the view of a node. Its own line can have a former address.
members_at() {
    for each_member in $(members "$2" "$3"); do
        if [ "${each_member%%@*}" = "${1%%@*}" ]; then say "$1"; else say "$each_member"; fi
    done
}

# field N LINES: 3 is the flags, 4 the primary, 7 the epoch.
field() {
    say "$2" | awk -v n="$1" '{ print $n }'
}

# flagged FLAGS LINES: whether a line has one of the flags, which are separated by |.
flagged() {
    say "$2" | awk -v flags=",($1)," '("," $3 ",") ~ flags { found = 1 } END { exit !found }'
}

# owned LINES, marked LINES: the slots that the nodes own, and those that they migrate or import.
owned() {
    say "$1" | awk '{ for (i = 9; i <= NF; i++) if ($i ~ /^[0-9]/) printf "%s%s", n++ ? "," : "", $i }'
}

marked() {
    say "$1" | awk '{ for (i = 9; i <= NF; i++) if ($i ~ /^\[/) printf "%s%d", n++ ? "," : "", substr($i, 2) }'
}

# migrating_to NODE [LINES]: the slots that $me, or these lines, have in the MIGRATING state with this target.
migrating_to() {
    say "${2-$me}" | tr ' ' '\n' | awk -F '->-' -v end="${1%%@*}]" '$2 == end { printf "%s,", substr($1, 2) }'
}

# slots_of SLOTS in|outside SLOTS: intersection or difference.
slots_of() {
    printf '%s\n' "$1" "$3" | awk -F, -v how="$2" "$slots_of_awk"
}

each_slot() {
    say "$1" | tr , '\n' | awk -F- 'NF { for (s = $1 + 0; s <= $NF + 0; s++) print s }'
}

count_of() {
    each_slot "$1" | grep -c .
}

# groups_of SIZE SLOTS: the slots in groups, one on each line.
groups_of() {
    each_slot "$2" | awk -v size="$1" '{ printf "%s%s", $1, NR % size ? "," : "\n" }'
}

# for_slots SLOTS COMMAND [ARGUMENTS]: the command for each slot, one on each line.
for_slots() {
    each_slot "$1" | awk -v command="$2" -v rest="${3:+ $3}" '{ print command, $0 rest }'
}

# survey NODE ID [FLAGS]: looks at a node and asks the members that it lists, except those with the flags. Sets $live to those that
# reply with their id, $own to their own lines, and $seen to the lines that they have for ID.
survey() {
    look "$1"
    live='' own='' seen=''
    for member in "$1" $(members "$view" "myself|handshake${3:+|$3}"); do
        call_unless_hung "$member" CLUSTER NODES || continue
        member_line=$(say "$reply" | awk '$3 ~ /myself/')
        [ -n "$member_line" ] || stop "$called runs, but replies: $reply"
        [ "${member_line%% *}" = "${member%%@*}" ] || continue
        live="$live $member"
        own="$own$member_line
"
        seen="$seen$(say "$reply" | awk -v id="${2%%@*}" '$1 "" == id { print; found = 1 } END { if (!found) print "unknown" }')
"
    done
}

# is_known NODE SLOTS: whether all healthy members list the node with its role and with these slots.
is_known() {
    survey "$1" "$1" 'fail|fail[?]'
    [ "$(field 4 "$seen$me" | sort -u)" = "$(field 4 "$me")" ] || return 1
    [ -z "$2" ] || say "$seen$me" | sort -u -k 9 | while read -r listed; do
        [ -z "$(slots_of "$2" outside "$(owned "$listed")")" ] || exit 1
    done
}

await_known() {
    await "all nodes know the new state of ${1#*@}" is_known "$1" "${2-}"
}

# no_third_party SLOTS NODE NODE: stops if another primary owns one of the slots or has marked it.
no_third_party() {
    survey "$2" - 'fail|fail[?]|slave'
    third=$(say "$own" | awk -v a="${2%%@*}" -v b="${3%%@*}" '$1 "" != a && $1 "" != b && $3 ~ /master/')
    rumour=$(say "$view" | awk -v a="${2%%@*}" -v b="${3%%@*}" '$1 "" != a && $1 "" != b && $3 ~ /master/')
    # Redis does not update the owner of a slot that it imports.
    rumour=$(slots_of "$(owned "$rumour")" outside "$(marked "$me")")
    third=$(slots_of "$1" in "$(owned "$third"),$(marked "$third"),$rumour")
    [ -z "$third" ] || stop "a third node owns or moves slots $third. Collect and check again"
}

# quoted TEXT: any text as one word for the command line client.
quoted() {
    printf '"%s"' "$(printf %s "$1" | od -An -v -tx1 | tr -d ' \n' | sed 's/../\\x&/g')"
}

# set_login NODE: sets $credentials to the arguments of AUTH, and $login to the same as an option of MIGRATE. They are
# sent only through standard input, and servers leave them out of the slow log.
set_login() {
    password=${REDISCLI_AUTH-${VALKEYCLI_AUTH-}} login_user=${MIGRATE_USER-$cli_user} credentials='' login=''
    [ -n "$password" ] && passes_input "$1" || return 0
    credentials="${login_user:+$(quoted "$login_user") }$(quoted "$password")"
    login="AUTH${login_user:+2} $credentials"
}

# migrate_keys SOURCE TARGET DATABASE BYTES [OPTION]: sends the first keys of $sized, about that many bytes, to the
# first of $ports. The timeout of MIGRATE is a third of REPLY_SECONDS, plus one second for each megabyte.
migrate_keys() {
    destination=${2#*@}
    destination=${destination%:*}:${ports%% *}
    lines=$(say "$sized" | to="$(quoted "${destination%:*}") ${ports%% *} \"\" $3" options="${5-} $login" \
        awk -v room="$4" -v timeout=$((reply_limit * 1000 / 3)) "$migrations_awk")
    size_seconds=$(say "$lines" | tail -n 1)
    ask_all "$1" "$3" "$(say "$lines" | sed '$d')" "$size_seconds"
}

# has_other_port: goes on to the second port of a target, if it is not known which one the source uses.
has_other_port() {
    [ "$ports" != "${ports#* }" ] && ports=${ports#* }
}

# find_ports SOURCE TARGET: sets $ports. MIGRATE uses TLS if the source has tls-cluster, however this script connects.
# If that setting cannot be read, the TLS port is tried first, because it rejects a plain connection at once.
find_ports() {
    ask "$1" CLUSTER SHARDS
    ports=$(say "$reply" | awk -v id="${2%%@*}" -v port="${2##*:}" "$ports_awk")
    [ -n "$ports" ] || { ports=${2##*:}; return; }
    ask "$1" CONFIG GET tls-cluster
    case $reply in
        tls-cluster?yes) ports=${ports% *} ;;
        tls-cluster?no) ports=${ports#* } ;;
    esac
}

# require_login TARGET: checks the commands that MIGRATE sends to the target, as the user with which it logs in.
require_login() {
    ask_all "$1" 0 "${credentials:+AUTH $credentials
}SELECT 0
RESTORE-ASKING rehearsal rehearsal rehearsal"
    replies=$reply
    reply=$(say "$replies" | tail -n 1)
    is_refused || reply=OK
    reply=$(say "$replies" | sed '$d'; say "$reply")
    [ -z "$(first_error)" ] || obstacle "${1#*@} refuses the user ${login_user:-default} of MIGRATE, which needs SELECT and" \
        "RESTORE-ASKING: $(say "$reply" | sed -n 's/^(error) //p' | tr '\n' ' ')"
}

# The slots in which one call looks for a key to rehearse with.
searched_slots=1000

# find_probe_key SOURCE TARGET SLOTS: sets $sized and $database to a small key of the source that the target would
# redirect, if possible from these slots. Fails if there is none.
find_probe_key() {
    look "$2"
    accepted=$(owned "$me"),$(marked "$me")
    look "$1"
    searched=$(slots_of "$(owned "$me")" outside "$accepted")
    keyspace "$1"
    for database in $(databases); do
        filled=$searched size=$searched_slots
        if ! passes_input "$1"; then # Each slot costs a call.
            size=1
            ! can "$1" EVAL || { filled=''; list_filled "$1" "$database" visible; }
            filled=$(slots_of "$searched" in "$filled")
        fi
        for group in $(groups_of "$size" "$(slots_of "$filled" in "$3")") \
            $(groups_of "$size" "$(slots_of "$filled" outside "$3")"); do
            list_keys "$1" "$database" "$group" 1
            listing=$(say "$listing" | head -n "$least_samples")
            size_keys "$1" "$database"
            sized=$(say "$sized" | sort -n -k 2 | head -n 1)
            [ -z "$sized" ] || return 0
        done
    done
    return 1
}

# require_route SOURCE TARGET SLOTS: lets the source offer the copy of a key to the target, which does not import its
# slot. The target stores nothing, and its redirection proves the route and the login.
require_route() {
    if ! find_probe_key "$@"; then
        not_checked "whether ${1#*@} reaches ${2#*@}: the source has no key outside the open slots to try it with"
        return
    fi
    migrate_keys "$1" "$2" "$database" 0 COPY
    case $reply in
        *IOERR*) ! has_other_port || migrate_keys "$1" "$2" "$database" 0 COPY ;;
    esac
    case $reply in
        *'error: MOVED'* | *'error: CLUSTERDOWN'*) ports=${ports%% *} ;;
        *IOERR*) obstacle "${1#*@} does not reach $destination: $(first_error). Check the firewall, and tls-cluster at the source." \
            "The key that was tried must also fit into proto-max-bulk-len and client-query-buffer-limit of the target" ;;
        *'replied with error'*) obstacle "MIGRATE from ${1#*@} to $destination fails: $(first_error)." \
            "It logs in with MIGRATE_USER and REDISCLI_AUTH, if the command of --cli passes on its standard input" ;;
        *) not_checked "whether ${1#*@} reaches $destination: $reply" ;;
    esac
}

# rehearse_migration SOURCE TARGET SLOTS: checks all that moving keys with MIGRATE needs, and prepares migrate_keys.
rehearse_migration() {
    other_way="
  The keys stay where they are. Another way to move them: DUMP and PTTL at the source, and RESTORE at the target after ASKING."
    set_login "$1"
    find_ports "$1" "$2"
    rehearse "$1" 'CLUSTER SETSLOT'
    require_acknowledgements "$1"
    require_acknowledgements "$2"
    target_release="$server ${version%.*}"
    inspect "$1"
    average=$((data / (keys + 1)))
    [ "$keys" != 0 ] || return 0
    [ "$server ${version%.*}" = "$target_release" ] \
        || not_checked "whether ${2#*@} ($target_release) reads keys of $server ${version%.*}. Try DUMP and RESTORE with one key"
    require_databases "$1" "$counts"
    require_writable "$1"
    require_writable "$2"
    require_login "$2"
    ! rehearse "$1" 'CLUSTER GETKEYSINSLOT' MIGRATE || require_route "$@"
}

# The keys and bytes that one call sends.
round_keys=5000

round_bytes=64000000

# find_room TARGET: sets $room to the bytes for the next call: half of the free memory, because sizes are estimates.
find_room() {
    room=$round_bytes
    [ "${ALLOW_EVICTION-}" != 1 ] || return 0
    inspect "$1"
    [ "$(field 2 "$sized" | head -n 1)" -le "$free" ] \
        || no_room "$1" "$called has no memory left for the next key. All keys can be read, and the slots stay open"
    require_no_obstacle
    [ "$room" -le $((free / 2)) ] || room=$((free / 2))
}

# move_keys SOURCE TARGET SLOTS OWNER: moves the keys of slots that are open, in all databases.
# Sends: MIGRATE
move_keys() {
    asking=ASKING
    [ "$1" != "$4" ] || asking=''
    keyspace "$1"
    for database in $(databases); do
        left=$3 previous=''
        while list_keys "$1" "$database" "$left" $((round_keys / $(count_of "$left"))) && [ -n "$listing" ]; do
            [ "$listing" != "$previous" ] || stop "keys do not move, such as $(field 2 "$listing" | head -n 1)"
            previous=$listing left=$(slots_in "$listing")
            size_keys "$1" "$database" "$asking"
            find_room "$2"
            migrate_keys "$1" "$2" "$database" "$room"
            failure=$(say "$reply" | grep -v -e '^OK$' -e '^NOKEY$' | sed 's/^(error) //' | head -n 1)
            case $failure in
                '') ;;
                *BUSYKEY*)
                    failed=$(say "$lines" | sed -n "$(say "$reply" | sed -n '/BUSYKEY/=' | head -n 1)s/.* KEYS //p")
                    resolve_duplicates "$1" "$2" "$database" "$4" "$(say "$failed" | tr ' ' '\n')"
                    ;;
                *OOM*) stop "$failure. Raise maxmemory at $destination, and run the script again" ;;
                *'DUMP payload'*) stop "$failure. All keys can be read, and the slots stay open. Let $destination run" \
                    "the server release and the modules of ${1#*@}, and run the script again" ;;
                *CLUSTERDOWN*) stop "$failure. Collect and check again" ;;
                *IOERR*)
                    previous=''
                    has_other_port || stop "$failure. A large key or a slow target needs a greater REPLY_SECONDS (now" \
                        "$reply_limit). A key must also fit into proto-max-bulk-len and client-query-buffer-limit of the target." \
                        "Otherwise check that ${1#*@} reaches $destination. Then run the script again"
                    ;;
                *) stop "MIGRATE from ${1#*@} to $destination failed: $failure" ;;
            esac
        done
    done
}

# knows NODE OTHER...: whether the node has a link to each of the others.
knows() {
    look "$1"
    shift
    for other in "$@"; do
        listed=$(line_of "$other")
        [ "$(field 8 "$listed")" = connected ] && ! flagged 'fail|fail[?]' "$listed" || return 1
    done
}

# is_ip HOST: whether it is an IP address, and not a name.
is_ip() {
    case $1 in
        *:*) ;;
        '' | *[!0-9.]*) return 1 ;;
    esac
}

# host_of NODE
host_of() {
    set -- "${1#*@}"
    say "${1%:*}"
}

# is_loopback HOST
is_loopback() {
    case $1 in
        localhost | 127.* | ::1) ;;
        *) return 1 ;;
    esac
}

# leads_to IP OTHER NODE: whether the other node replies at this address, and the node can use that address too.
leads_to() {
    is_ip "$1" || return 1
    ! is_loopback "$1" || is_loopback "$(host_of "$3")" || return 1
    call_unless_hung "$1:${2##*:}" CLUSTER MYID && [ "$reply" = "${2%%@*}" ]
}

# find_ip OTHER NODE: sets $ip to the address at which the node can meet the other one. CLUSTER MEET takes no host name.
find_ip() {
    ip=$(host_of "$1")
    is_ip "$ip" && return
    for ip in $(getent ahosts "$ip" 2>/dev/null | awk '!seen[$1]++ { print $1 }'); do
        leads_to "$ip" "$1" "$2" && return
    done
    # getent can be missing, and a name can be known only where the command of --cli runs.
    ask "$1" CLIENT INFO
    ip=$(say "$reply" | tr -d '[]' | sed -n 's/.* laddr=\([^ ]*\):[0-9]* .*/\1/p')
    leads_to "$ip" "$1" "$2" || stop "CLUSTER MEET needs an IP address, and the script finds none for ${1#*@}." \
        "Collect from the IP addresses of the nodes, or send CLUSTER MEET with that address to ${2#*@}"
}

# has_met NODE OTHER: as knows; and the other one lists no former address for itself, which only a MEET corrects.
has_met() {
    look "$2"
    ! is_ip "$(host_of "$2")" || [ "$(members "$me" -)" = "$2" ] || return 1
    knows "$1" "$2"
}

# introduce NODE OTHER: lets the node meet the other one.
introduce() {
    has_met "$1" "$2" && return
    look "$1"
    rehearse "$1" 'CLUSTER MEET'
    look "$2"
    bus_port=$(field 2 "$me" | sed -n 's/^[^@]*@\([0-9]*\).*/\1/p')
    find_ip "$2" "$1"
    send "$1" CLUSTER MEET "$ip" "${2##*:}" ${bus_port:+"$bus_port"}
    await "${1#*@} has met ${2#*@}" knows "$1" "$2"
}

# unlisted_nodes LINES LISTING: the lines of the nodes that the listing lacks.
unlisted_nodes() {
    printf '%s\n' "$2" - "$1" | awk '$0 == "-" { second = 1; next } !second { known[$1] } second && !($1 in known)'
}

# require_no_other_cluster NODE MEMBER: stops if the node knows other nodes, and they are not the cluster of the member.
# Two clusters can both list a node that has moved. Then a slot has two owners, and neither listing has both.
require_no_other_cluster() {
    look "$2"
    cluster=$view
    look "$1"
    others=$(say "$view" | awk '$3 !~ /myself|handshake/')
    [ -n "$others" ] || return 0
    unknown=$(unlisted_nodes "$others" "$cluster")
    disputed=$(slots_of "$(owned "$unknown")" in "$(owned "$(unlisted_nodes "$cluster" "$view")")")
    if [ "$unknown" = "$others" ] || [ -n "$disputed" ]; then
        stop "${1#*@} is a member of another cluster"
    fi
}

# join_cluster NODE MEMBER: lets the node meet the member, and waits until it knows all healthy members.
join_cluster() {
    introduce "$1" "$2"
    look "$2"
    set -- "$1"
    for other in $(members "$view" 'fail|fail[?]|handshake'); do
        set -- "$@" "$other"
    done
    await "${1#*@} knows all members" knows "$@"
}

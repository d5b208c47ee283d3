# knows NODE OTHER...: whether the node has a link to each of the others.
knows() {
    look "$1"
    shift
    for other in "$@"; do
        [ "$(field 8 "$(line_of "$other")")" = connected ] || return 1
    done
}

# introduce NODE OTHER: lets the node meet the other one.
introduce() {
    knows "$1" "$2" && return
    look "$2"
    bus_port=$(field 2 "$me" | sed -n 's/^[^@]*@\([0-9]*\).*/\1/p')
    met=${2#*@}
    send "$1" CLUSTER MEET "${met%:*}" "${met##*:}" ${bus_port:+"$bus_port"}
    await "${1#*@} has met $met" knows "$1" "$2"
}

# require_no_other_cluster NODE MEMBER: stops if the node knows other nodes, and none of them is in the cluster of the member.
require_no_other_cluster() {
    look "$2"
    cluster=$(field 1 "$view")
    look "$1"
    others=$(say "$view" | awk '$3 !~ /myself|handshake/ { print $1 }')
    [ -z "$others" ] || say "$others" | grep -qxF "$cluster" || stop "${1#*@} is a member of another cluster"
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

# knows NODE OTHER...: whether the node has a link to each of the others.
knows() {
    look "$1"
    shift
    for other in "$@"; do
        listed=$(line_of "$other")
        [ "$(field 8 "$listed")" = connected ] && ! flagged 'fail|fail[?]' "$listed" || return 1
    done
}

# has_met NODE OTHER: as knows; and the other one lists no former address for itself, which only a MEET corrects.
has_met() {
    look "$2"
    [ "$(members "$me" -)" = "$2" ] && knows "$1" "$2"
}

# introduce NODE OTHER: lets the node meet the other one.
introduce() {
    has_met "$1" "$2" && return
    look "$1"
    rehearse "$1" 'CLUSTER MEET'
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

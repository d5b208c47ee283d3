# meet NODE MISSING: lets a node meet a member of its cluster that it lacks.
meet() {
    has_met "$1" "$2" && return
    look "$1"
    taken=$(owned "$(say "$view" | awk -v id="${2%%@*}" '$1 "" != id')")
    [ -z "$taken" ] || require_no_other_cluster "$2" "$1"
    look "$2"
    taken=$(slots_of "$taken" in "$(owned "$me")")
    [ -z "$taken" ] || stop "${2#*@} claims slots $taken, which have another owner: one of the two would delete its keys"
    introduce "$1" "$2"
}

# meet_if_there NODE MISSING: as meet, for one of several addresses.
meet_if_there() {
    if ! call_unless_hung "$2" CLUSTER MYID || [ "$reply" != "${2%%@*}" ]; then
        postpone "the node is not at $called: $reply"
    fi
    meet "$@"
}

# require_no_rival NODE: stops if $view has a healthy owner that the node lacks, and a member claims its slots too.
require_no_rival() {
    rivals=$(say "$view" | awk '("," $3 ",") !~ /,(fail|fail[?]|noaddr),/')
    look "$1"
    rivals=$(slots_of "$(owned "$(unlisted_nodes "$rivals" "$view")")" in "$(owned "$view")")
    [ -n "$rivals" ] || return 0
    survey "$1" - 'fail|fail[?]|slave'
    rivals=$(slots_of "$rivals" in "$(owned "$own")")
    [ -z "$rivals" ] || stop "slots $rivals have a second owner that ${1#*@} does not know: one would delete its keys"
}

# meet NODE MISSING: lets a node meet a member of its cluster that it lacks.
meet() {
    has_met "$1" "$2" && return
    look "$1"
    taken=$(owned "$(say "$view" | awk -v id="${2%%@*}" '$1 "" != id')")
    [ -z "$taken" ] || require_no_other_cluster "$2" "$1"
    look "$2"
    taken=$(slots_of "$taken" in "$(owned "$me")")
    [ -z "$taken" ] || stop "${2#*@} claims slots $taken, which have another owner: one of the two would delete its keys"
    require_no_rival "$1"
    introduce "$1" "$2"
}

# meet_if_there NODE MISSING: as meet, for one of several addresses.
meet_if_there() {
    if ! call_unless_hung "$2" CLUSTER MYID || [ "$reply" != "${2%%@*}" ]; then
        postpone "the node is not at $called: $reply"
    fi
    meet "$@"
}

# unmark NODE SLOTS: removes the mark of slots that a node owns and imports.
unmark() {
    rehearse "$1" 'CLUSTER SETSLOT'
    look "$1"
    imported=$(slots_of "$2" in "$(say "$me" | tr ' ' '\n' | sed -n 's/^.\(.*\)-<-.*/\1/p' | tr '\n' ,)")
    foreign=$(slots_of "$imported" outside "$(owned "$me")")
    [ -z "$foreign" ] || stop "${1#*@} does not own slot $foreign. Collect and check again"
    mark_slots "$1" "$imported" STABLE
}

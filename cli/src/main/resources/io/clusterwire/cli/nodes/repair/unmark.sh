# unmark NODE SLOTS: removes the mark of slots that a node owns, and imports or migrates to its own replica.
unmark() {
    rehearse "$1" 'CLUSTER SETSLOT'
    look "$1"
    imported=$(slots_of "$2" in "$(say "$me" | tr ' ' '\n' | sed -n 's/^.\(.*\)-<-.*/\1/p' | tr '\n' ,)")
    for own_replica in $(say "$view" | awk -v id="${1%%@*}" '$4 "" == id { print $1 }'); do
        imported=$(slots_of "$2" in "$imported,$(migrating_to "$own_replica")")
    done
    foreign=$(slots_of "$imported" outside "$(owned "$me")")
    [ -z "$foreign" ] || stop "${1#*@} does not own slot $foreign. Collect and check again"
    mark_slots "$1" "$imported" STABLE
}

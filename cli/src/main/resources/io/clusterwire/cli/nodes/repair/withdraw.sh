# withdraw NODE SLOTS: ends the import of slots that go to another node. No client is sent to this one, so its keys are not in use.
withdraw() {
    rehearse "$1" 'CLUSTER SETSLOT'
    look "$1"
    imported=$(slots_of "$(slots_of "$2" in "$(marked "$me")")" outside "$(owned "$me")")
    while [ -n "$imported" ]; do
        find_owner "$1" "$imported"
        for slot in $(each_slot "$owner_slots"); do
            case $me in
                *"[$slot->-${1%%@*}]"*) stop "${owner#*@} now moves slot $slot to ${1#*@}. Collect and check again" ;;
            esac
        done
        mark_slots "$1" "$owner_slots" STABLE
        imported=$(slots_of "$imported" outside "$owner_slots")
    done
}

# withdraw NODE SLOTS: ends the import of slots that go to another node. No client is sent to this one, so its keys are not in use.
withdraw() {
    rehearse "$1" 'CLUSTER SETSLOT'
    look "$1"
    for slot in $(each_slot "$(slots_of "$(slots_of "$2" in "$(marked "$me")")" outside "$(owned "$me")")"); do
        find_owner "$1" "$slot"
        case $me in
            *"[$slot->-${1%%@*}]"*) stop "${owner#*@} now moves slot $slot to ${1#*@}. Collect and check again" ;;
        esac
        send "$1" CLUSTER SETSLOT "$slot" STABLE
    done
}

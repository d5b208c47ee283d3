# unmark NODE SLOTS: removes the mark of slots that a node owns and imports.
unmark() {
    rehearse "$1" 'CLUSTER SETSLOT'
    for slot in $(each_slot "$2"); do
        look "$1"
        case $me in
            *"[$slot-<-"*) ;;
            *) continue ;;
        esac
        [ -n "$(slots_of "$slot" in "$(owned "$me")")" ] || stop "${1#*@} does not own slot $slot. Collect and check again"
        send "$1" CLUSTER SETSLOT "$slot" STABLE
    done
}

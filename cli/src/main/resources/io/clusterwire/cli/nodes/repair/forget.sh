# forget MEMBER ID: removes a node that is down and owns no slots from all members.
forget() {
    survey "$1" "$2"
    field 1 "$seen" | grep -qxF -e "$2" || return 0
    require_down "$2"
    [ -z "$(owned "$seen")" ] || postpone "a member still lists node $2 with slots. Collect and check again"
    ! field 4 "$own" | grep -qxF -e "$2" || stop "node $2 still has a replica. Collect and check again"
    primary=$(line_of "$(field 4 "$(line_of "$2")")")
    case $live in
        *" ${primary%% *}@"*) ;;
        *) [ -z "$(owned "$primary")" ] || stop "its primary is down too: node $2 may have the last copy of the keys" ;;
    esac
    for member in $live; do
        rehearse "$member" 'CLUSTER FORGET'
    done
    for member in $live; do
        offer "$member" CLUSTER FORGET "$2"
        case $reply in
            OK | *'Unknown node'*) ;;
            *) stop "$called refused CLUSTER FORGET: $reply" ;;
        esac
    done
}

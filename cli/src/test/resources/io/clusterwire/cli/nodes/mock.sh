# The nodes of ScriptGuardsTest. Node a is at port 1, b at port 2, and so on; e is a stray node. Each has five keys.
a=<a>@h:1 b=<b>@h:2 c=<c>@h:3 d=<d>@h:4 e=<e>@h:5
view_now=$(sed -e "$EDITS" <<END
<a> h:1@11 master - 0 0 1 connected 0-9
<b> h:2@12 master - 0 0 2 connected 10-19
<c> h:3@13 master - 0 0 3 connected 20-16383
<d> h:4@14 slave <b> 0 0 2 connected
END
)
echo 0 > clock
rm -f moved

# Each wait ends after one more attempt.
date() {
    read -r time < clock
    echo $((time + 1000)) | tee clock
}
sleep() { :; }
getent() { echo "192.0.2.1 STREAM h"; }

listing() {
    printf '%s\n' "$view_now" | sed "/@1$1 /!s/ \[.*//; s/@1$1 /&myself,/"
}

info() {
    printf '%s\n' redis_version:7.2.0 used_memory:1000 db0:keys=5 "$@"
}

eval 'answer() {
    case "$1 $2" in
        *rehearsal* | *COPY* | *"CLUSTER MIGRATION STATUS"*) ;;
        ?\ MIGRATE\ *) echo "$1 MIGRATE" >> changes ;;
        ?\ DEL\ * | ?\ RESTORE\ *) echo "$1 ${2%% *}" >> changes ;;
        *CLUSTER\ SHARDS | *CLUSTER\ LINKS | *SLOT-STATS* | *CLUSTER\ NODES | *CLUSTER\ INFO | *CLUSTER\ MYID | *CLUSTER\ GET* | *CLUSTER\ COUNT*) ;;
        ?\ CLUSTER\ *) echo "$1 $(echo "$2" | cut -d " " -f 2-4)" >> changes ;;
    esac
    case "$1 $2" in
        '"$REPLIES"'
        *rehearsal*) echo ERR syntax error ;;
        5*MYID) echo "<e>" ;;
        5*NODES) echo "<e> h:5@15 myself,master - 0 0 0 connected 12" ;;
        *NODES) listing "$1" ;;
        *MYID) listing "$1" | awk "/myself/ { print \$1 }" ;;
        *keyspace) printf "# Keyspace\ndb0:keys=5,expires=0\n" ;;
        ?\ INFO) info ;;
        *INFO\ server) printf "server_time_usec:0\nuptime_in_seconds:100\n" ;; # Each PONG, at time 0, is after the start.
        *CLUSTER\ INFO) printf "cluster_state:ok\ncluster_current_epoch:3\n" ;;
        *replication) printf "slave_repl_offset:7\nmaster_link_status:up\n" ;;
        *visible*) echo 0, ;;
        *GETKEYSINSLOT*) if [ -e moved ]; then echo "(empty array)"; else echo "1) \"k\""; fi ;;
        *COUNTKEYSINSLOT* | *MEMORY\ USAGE*) echo "(integer) 100" ;;
        *COPY*) echo "(error) ERR Target instance replied with error: MOVED 1 h:1" ;;
        ?\ MIGRATE\ *) : > moved; echo OK ;;
        *BUMPEPOCH) echo BUMPED 4 ;;
        *GETSLOTMIGRATIONS | *FUNCTION\ LIST) echo ;;
        *) echo OK ;;
    esac
}'

cli() {
    port=$4
    shift 4
    case $* in
        '' | --no-raw* | '-n '? ) while read -r line; do answer "$port" "$line"; done ;;
        *) answer "$port" "$*" ;;
    esac
}

gone=yes
eval "$CODE"
require_no_obstacle

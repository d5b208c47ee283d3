# For the next keys of a SCAN, the cursor and then lines with the slot and a RESTORE command.
export_keys="local function quoted(text)
    local quote = string.char(34)
    return quote .. text:gsub('[^%w]', function(c) return string.format('%cx%02x', 92, c:byte()) end) .. quote
end
local found = redis.call('SCAN', ARGV[1], 'COUNT', 100)
local lines = {'cursor ' .. found[1]}
for _, key in ipairs(found[2]) do
    local dump, ttl = redis.call('DUMP', key), redis.call('PTTL', key)
    if dump and ttl ~= 0 and ttl ~= -2 then
        lines[#lines + 1] = string.format('%d %d RESTORE ', redis.call('CLUSTER', 'KEYSLOT', key), redis.call('MEMORY', 'USAGE', key))
            .. quoted(key) .. string.format(' %.0f ', math.max(ttl, 0)) .. quoted(dump)
    end
end
return lines"

# import_keys PRIMARY DATABASE LINES: stores those exported keys whose slots the primary owns.
import_keys() {
    look "$1"
    batch=$({ owned "$me"; say; say "$3"; } | awk '
        NR == 1 { n = split($0, ranges, ","); next }
        { for (i = 1; i <= n; i++) if ((m = split(ranges[i], r, "-")) && r[1] + 0 <= $1 && $1 <= r[m] + 0) print }')
    [ -n "$batch" ] || return 0
    inspect "$1"
    require_free "$1" "$(say "$batch" | awk '{ n += $2 } END { printf "%.0f", n }')"
    ask "$1" - "$2" "$(say "$batch" | awk -v how="$replace" '{ print $3, $4, $5, $6, how }')"
    stored=$(say "$reply" | grep -c '^OK')
    present=$(say "$reply" | grep -c '^BUSYKEY')
    [ $((stored + present)) = "$(say "$batch" | grep -c .)" ] \
        || stop "$called refused a key: $(say "$reply" | grep -v -e '^OK' -e '^BUSYKEY' -e '^$' | head -n 1). Collect and check again"
    copied=$((copied + stored)) shared=$((shared + present)) unplaced=$((unplaced - stored - present))
}

# merge STRAY MEMBER [REPLACE]: copies the keys of a stray node to the owners of their slots. The stray node refuses reads, because it lacks
# slots. One transaction lifts that and restores it, so that no client reads old values.
merge() {
    replace=${3-} copied=0 shared=0 unplaced=0
    survey "$2" - 'fail|fail[?]|slave'
    owners=$live
    # shellcheck disable=SC2086 # one word for each node
    require_service $owners
    permit "copy the keys of ${1#*@} to the owners of their slots"
    ask "$1" CONFIG GET cluster-allow-reads-when-down
    setting=$(say "$reply" | sed 1d)
    keyspace "$1"
    for database in $(databases); do
        cursor=0
        while :; do
            ask "$1" - "$database" "MULTI
CONFIG SET cluster-allow-reads-when-down yes
EVAL $(one_line "$export_keys") 0 $cursor
CONFIG SET cluster-allow-reads-when-down ${setting:-no}
EXEC"
            cursor=$(say "$reply" | sed -n 's/^cursor //p')
            [ -n "$cursor" ] || stop "$called cannot export its keys: $(say "$reply" | grep -v -e '^OK' -e '^QUEUED' -e '^$' | head -n 1)"
            exported=$(say "$reply" | awk '$3 == "RESTORE"')
            unplaced=$(say "$exported" | grep -c .)
            for recipient in $owners; do
                import_keys "$recipient" "$database" "$exported"
            done
            [ "$unplaced" -le 0 ] || stop "$unplaced keys of ${1#*@} are in slots that nobody serves. Collect and check again"
            [ "$cursor" != 0 ] || break
        done
    done
    say "  copied $copied keys from ${1#*@}; $shared more keep the values that the cluster has"
}

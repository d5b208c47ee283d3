# The hash, the type and the size of a value; nothing if the key is missing. DUMP depends on the encoding, and on the order of a hash table.
digest="local function digest(key)
    local dump = redis.pcall('DUMP', key)
    if type(dump) ~= 'string' then return end
    local kind = redis.call('TYPE', key).ok
    local read = ({hash = {'HGETALL', key}, set = {'SMEMBERS', key}, zset = {'ZRANGE', key, 0, -1, 'WITHSCORES'}, list = {'LRANGE', key, 0, -1}})[kind]
    if not read or #dump > 16000000 then return redis.sha1hex(dump), kind, #dump end
    local items, hashes = redis.call(unpack(read)), {}
    for i = 1, #items, kind == 'hash' and 2 or 1 do
        hashes[#hashes + 1] = redis.sha1hex(kind == 'hash' and #items[i] .. ':' .. items[i] .. items[i + 1] or items[i])
    end
    if kind == 'hash' or kind == 'set' then table.sort(hashes) end
    return redis.sha1hex(kind .. table.concat(hashes)), kind, #dump
end"

# For each key of the next batch, a line with its hash, its type, and its name in the quotes of the command line client.
list_keys="$digest
local lines, quote, bytes = {'keys'}, string.char(34), 0
for _, key in ipairs(redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], 500)) do
    local name = key:gsub('[^%w{}<>:_.=@/#+,-]', function(c) return string.format('%cx%02x', 92, c:byte()) end)
    local hash, kind, size = digest(key)
    if hash then
        lines[#lines + 1], bytes = hash .. ' ' .. kind .. ' ' .. quote .. name .. quote, bytes + size
        if bytes > 4000000 then break end
    end
end
return lines"

# For each key, its hash, or - if it is missing.
hash_keys="$digest
local hashes = {'hashes'}
for _, key in ipairs(ARGV) do hashes[#hashes + 1] = digest(key) or '-' end
return hashes"

# command_for NODE DATABASE COMMAND: prints a command line that reaches a key also at a node that imports its slot.
command_for() {
    at=${1#*@}
    say "    printf '%s\\n' ASKING '$3' | $cli_text -h ${at%:*} -p ${at##*:} -n $2"
}

# explain_duplicates OWNER OTHER DATABASE LINES: names keys with two values, and prints the commands that compare and resolve the first few.
explain_duplicates() {
    say "BUSYKEY. These keys of database $3 have one value at ${1#*@}, which clients read, and another at ${2#*@}:"
    say "  $(field 2 "$4" | tr '\n' ' ')"
    say "$4" | head -n 3 | while read -r type name; do
        case $type in
            string) reading="GET $name" ;;
            hash) reading="HGETALL $name" ;;
            list) reading="LRANGE $name 0 -1" ;;
            set) reading="SMEMBERS $name" ;;
            zset) reading="ZRANGE $name 0 -1 WITHSCORES" ;;
            stream) reading="XRANGE $name - +" ;;
            *) reading="DUMP $name" ;;
        esac
        say "  Compare $name:"
        command_for "$1" "$3" "$reading"
        command_for "$2" "$3" "$reading"
        say "  Keep the value of ${1#*@}:"
        command_for "$2" "$3" "DEL $name"
        say "  Or keep the value of ${2#*@}:"
        command_for "$1" "$3" "DEL $name"
    done
    say "Then run the script again. With KEEP_OWNER_COPY=1 it keeps the values that clients read, for all such keys"
}

# resolve_duplicates SOURCE TARGET SLOT DATABASE OWNER: after BUSYKEY, deletes the copies that no client reads if they are equal. Stops if they differ.
resolve_duplicates() {
    refusal=$reply other=$1
    [ "$1" != "$5" ] || other=$2
    lua "$1" "$4" "$list_keys" "$3"
    [ "$(say "$reply" | head -n 1)" = keys ] || stop "$refusal. $called cannot list the keys: $reply"
    listed=$(say "$reply" | sed 1d)
    lua "$2" "$4" "$hash_keys" "$(field 3 "$listed" | tr '\n' ' ')"
    [ "$(say "$reply" | head -n 1)" = hashes ] || stop "$refusal. $called cannot compare the keys: $reply"
    pairs=$({ say "$reply" | sed 1d; say "$listed"; } | awk -v all="${KEEP_OWNER_COPY-}" '
        NF == 1 { there[++n] = $1 }
        NF == 3 && there[++i] != "-" { print $2, $3, ($1 "" == there[i] "" || all == 1) ? "spare" : "differs" }')
    spare=$(say "$pairs" | awk '$3 == "spare" { printf "%s ", $2 }')
    differing=$(say "$pairs" | awk '$3 == "differs"  { print $1, $2 }')
    if [ -n "$spare" ]; then
        say "  deleting second copies at ${other#*@}, which no client reads: $(say "$spare" | cut -c 1-200)"
        lua "$other" "$4" "for _, key in ipairs(ARGV) do redis.call('DEL', key) end return 'deleted'" "$spare"
        [ "$reply" = deleted ] || stop "$called: $reply"
    fi
    [ -z "$differing" ] || stop "$(explain_duplicates "$5" "$other" "$4" "$differing")"
    [ -n "$spare" ] || stop "$refusal. The key has changed or expired since: run the script again"
}

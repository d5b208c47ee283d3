# Compares two results of slot_states, with a line "-" between them, and prints the fields of a record of changes.
# A slot has changed if it had an owner in the first, and has another owner or open state in the second.
function add(key, slot) {
    if (!(key in first)) first[key] = slot
    else if (last[key] != slot - 1) {
        done[key] = ranges(key) ","
        first[key] = slot
    }
    last[key] = slot
}
function ranges(key) {
    return done[key] first[key] (first[key] == last[key] ? "" : "-" last[key])
}
$1 == "-" { later = 1; next }
{
    listed["id " $1] += later ? 1 : -1
    for (i = 2; i <= NF; i++) {
        is_mark = $i ~ /^\[/
        range = $i
        if (is_mark) gsub(/^\[|-[<>]-.*/, "", range)
        ends = split(range, end, "-")
        for (slot = end[1] + 0; slot <= end[ends] + 0 && slot < 16384; slot++) {
            if (is_mark) mark[later + 0, slot] = $i
            else owner[later + 0, slot] = "id " $1
        }
    }
}
END {
    for (slot = 0; slot < 16384; slot++) {
        if (owner[0, slot] == "" || (owner[0, slot] == owner[1, slot] && mark[0, slot] == mark[1, slot])) continue
        add("all", slot)
        if (owner[1, slot] == "") continue
        if (!(owner[1, slot] in first)) owners[++count] = owner[1, slot]
        add(owner[1, slot], slot)
    }
    any = "all" in first
    print "slots_changed:" (any ? ranges("all") : "")
    for (i = 1; i <= count; i++) text = text (i > 1 ? ";" : "") substr(owners[i], 4) "=" ranges(owners[i])
    if (any) print "last_owners:" text
    for (id in listed) if (listed[id]) members_changed = 1
    if (members_changed) print "members_changed:1"
}

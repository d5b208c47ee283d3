# Reads two lines of NAME=NUMBER,... and succeeds if a number of the second is above its counterpart. Offsets compare
# only within one replication id, and a few PINGs of a primary are no data.
BEGIN { ping_bytes = 14; most_pings = 20 }
{
    for (i = 1; i <= NF; i++) if (split($i, pair, "=") == 2)
        if (NR == 1) theirs[pair[1]] = pair[2]; else ours[pair[1]] = pair[2]
}
END {
    for (name in ours) {
        known = name in theirs
        lead = ours[name] - theirs[name]
        has_writes = lead % ping_bytes || lead > most_pings * ping_bytes
        if (lead > 0 && (what == "counts" || (known && name !~ /^0*$/ && has_writes))) exit 0
    }
    exit 1
}

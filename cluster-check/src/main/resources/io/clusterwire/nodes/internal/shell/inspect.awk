# Reads INFO, and prints the values that the function inspect sets.
/^db[0-9]+:/ { keys += $3; counts = counts substr($1, 3) "=" $3 "," }
{ f[$1] = $2 }
END {
    if (!("used_memory" in f) || f["loading"] == 1) exit 1
    valkey = "valkey_version" in f
    version = f[valkey ? "valkey_version" : "redis_version"] ""
    limit = f["maxmemory"] > 0 ? f["maxmemory"] : f["total_system_memory"] > 0 ? f["total_system_memory"] : 2 ^ 52
    used = f["used_memory"] - f["mem_not_counted_for_evict"]
    usable = limit * 0.995 # The rest is for the buffers of a transfer.
    printf "%s %s %.0f %s ", valkey ? "Valkey" : "Redis", (version == "" ? 0 : version), keys, counts ","
    printf "%.0f %.0f %.0f ", used - f["used_memory_startup"], limit, (usable > used ? usable - used : 0)
    printf "%.0f %.0f ", f["repl_backlog_active"] * (f["repl_backlog_size"] - f["repl_backlog_histlen"]), f["evicted_keys"]
    printf "%s=%.0f,%s=%.0f", f["master_replid"], f["master_repl_offset"], f["master_replid2"], f["second_repl_offset"] - 1
}

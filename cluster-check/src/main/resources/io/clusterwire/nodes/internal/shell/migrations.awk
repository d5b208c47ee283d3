# Reads lines of SLOT BYTES "KEY", and prints MIGRATE commands for the first keys: at least one, and more up to `room`
# bytes. The last line has the seconds that their size adds. The source is blocked during a command, so each is short.
function flush() {
    if (count) printf "MIGRATE %s %.0f %s KEYS%s\n", ENVIRON["to"], timeout + bytes / bytes_per_ms, ENVIRON["options"], keys
    count = bytes = 0
    keys = ""
}
BEGIN { most_keys = 500; most_bytes = 4000000; bytes_per_ms = 1000 }
full || (NR > 1 && total + $2 > room) { full = 1; next }
$1 != slot || count == most_keys || bytes + $2 > most_bytes { flush() }
{ slot = $1; count++; bytes += $2; total += $2; keys = keys " " $3 }
END { flush(); printf "%.0f\n", total / bytes_per_ms / 1000 }

# Reads a line of slot ranges, and prints the further lines that start with one of these slots.
NR == 1 { n = split($0, ranges, ","); next }
{ for (i = 1; i <= n; i++) if ((m = split(ranges[i], r, "-")) && r[1] + 0 <= $1 && $1 <= r[m] + 0) print }

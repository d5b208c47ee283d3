# Reads CLUSTER NODES, and prints the line that has the slot.
{ for (i = 9; i <= NF; i++) if ($i ~ /^[0-9]/ && (n = split($i, r, "-")) && r[1] + 0 <= slot && slot <= r[n] + 0) print }

# Reads a line of slots and their replies to CLUSTER GETKEYSINSLOT. Prints SLOT "KEY" for each key. With its blanks and
# single quotes escaped, a key is one word here and in printed commands.
NR == 1 { split($0, slots, " "); next }
/^ *1\) / || /^\(empty/ { reply++ }
sub(/^ *[0-9]+\) /, "") { gsub(/ /, "\\x20"); gsub("\047", "\\x27"); print slots[reply], $0 }

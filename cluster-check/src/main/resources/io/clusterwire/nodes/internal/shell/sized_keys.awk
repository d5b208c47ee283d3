# Reads the replies to MEMORY USAGE, and then lines of SLOT "KEY". Prints SLOT BYTES "KEY".
/^\(/ { replies++; if ($1 == "(integer)") size[replies] = $2 }
/^[0-9]/ { key++; print $1, (key in size ? size[key] : average), $2 }

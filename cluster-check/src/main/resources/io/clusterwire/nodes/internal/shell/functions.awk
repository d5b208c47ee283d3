# Reads FUNCTION LIST, and prints the names of the functions.
previous == "name" { print; previous = ""; next }
{ previous = $0 }

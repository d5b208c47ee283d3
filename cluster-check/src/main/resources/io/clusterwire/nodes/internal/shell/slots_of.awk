# Reads two lines of slot ranges, and prints the slots of the first that are in, or outside, the second.
{
    for (i = 1; i <= NF; i++) if ((n = split($i, r, "-")))
        for (s = r[1] + 0; s <= r[n] + 0; s++) if (NR == 1) a[s]; else b[s]
}
END {
    for (s = 0; s <= 16384; s++) {
        now = (s in a) && (s in b) == (how == "in")
        if (now && !before) printf "%s%d", ranges++ ? "," : "", (first = s)
        if (!now && before && first < s - 1) printf "-%d", s - 1
        before = now
    }
}

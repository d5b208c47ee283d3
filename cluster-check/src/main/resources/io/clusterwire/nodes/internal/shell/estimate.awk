# Reads lines of SLOT COUNT, and samples as SLOT BYTES "KEY". Prints the bytes of all keys.
NF == 2 { count[$1] = $2 }
NF > 2 { bytes[$1] += $2; samples[$1]++ }
END {
    for (slot in samples) sum += bytes[slot] * count[slot] / samples[slot]
    printf "%.0f", sum
}

# Reads three paragraphs: keys, their dumps at the target, and their dumps at the source. Prints the keys that both
# nodes have: as spare if the dumps are equal or `all` is 1, and otherwise as unsure.
!NF { part++; i = 0; next }
{ i++ }
part == 0 { name[i] = $0 }
part == 1 { dump[i] = $0 }
part == 2 && dump[i] != "(nil)" && $0 !~ /^\((nil\)|error\) ASK)/ {
    print((dump[i] == $0 || all == 1) ? "spare" : "unsure", name[i])
}

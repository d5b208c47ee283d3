# Reads CLUSTER SHARDS, and prints the TLS port and the plain port of a node, if it has both and `port` is one of them.
name == "id" { own = $0 "" == id }
own && (name == "port" || name == "tls-port") { ports[name] = $0 }
{ name = $0 }
END {
    tls = ports["tls-port"] + 0
    plain = ports["port"] + 0
    if (tls && plain && (port == tls || port == plain)) print tls, plain
}

package io.clusterwire.nodes.dump;

import java.util.List;

/**
 * How a command in a text reaches its node.
 *
 * @param program the command line client; empty if unknown
 * @param tls the words that configure TLS; empty without TLS
 */
record ClientOptions(String program, List<String> tls) {
    static final ClientOptions NONE = new ClientOptions("", List.of());
}

package io.clusterwire.benchmarks.clients;

import java.util.function.BooleanSupplier;

/** One kind of work, through Clusterwire and through a peer. */
record Kind(String name, Load clusterwire, Load peer) {
    /**
     * Returns a kind whose rounds say whether their results were right.
     *
     * @param items the keys, commands or messages in a round
     */
    static Kind of(String name, int threads, int items, BooleanSupplier own, BooleanSupplier peer) {
        return new Kind(
                name,
                Load.checked("Clusterwire, " + name, threads, items, own),
                Load.checked("the peer, " + name, threads, items, peer));
    }
}

/**
 * Reads cluster dumps from files and terminals: CLUSTER replies as RESP bytes or as redis-cli prints them, nodes.conf, and the output of {@code
 * redis-cli --cluster}.
 *
 * <pre>{@code
 * Dump dump = DumpReader.read(Files.readAllBytes(file));
 * dump.view().ifPresent(view -> System.out.println(view));
 * }</pre>
 */
@NullMarked
package io.clusterwire.nodes.dump;

import org.jspecify.annotations.NullMarked;

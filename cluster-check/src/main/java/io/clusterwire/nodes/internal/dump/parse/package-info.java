/**
 * The third stage of the dump reader. Takes one listing, or the bytes of a RESP reply, and gives a {@code Dump} with
 * its content and problems. Uses {@code syntax}, {@code lines} and {@code split}. Not exported.
 */
@NullMarked
package io.clusterwire.nodes.internal.dump.parse;

import org.jspecify.annotations.NullMarked;

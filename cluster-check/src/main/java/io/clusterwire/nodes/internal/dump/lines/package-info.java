/**
 * The first stage of the dump reader. Takes the bytes of an input, and gives a list of cleaned and classified lines for
 * each section: one container, host or file. Uses {@code syntax}. Not exported.
 */
@NullMarked
package io.clusterwire.nodes.internal.dump.lines;

import org.jspecify.annotations.NullMarked;

/**
 * The grammars of single lines of a dump. Takes the text of one line, and gives a fact about it: the fields of a node,
 * what a command asks for, or the trouble that the line reports. Uses no other stage of the reader. Not exported.
 */
@NullMarked
package io.clusterwire.nodes.internal.dump.syntax;

import org.jspecify.annotations.NullMarked;

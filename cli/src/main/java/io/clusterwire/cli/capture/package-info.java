/** Reads packet captures: file formats, packet headers and TCP. The commands supply the protocol. */
@NullMarked
package io.clusterwire.cli.capture;

import org.jspecify.annotations.NullMarked;

/** The state of a core. Each piece has one owner, which requests the save when it changes what is on disk. */
@NullMarked
package io.clusterwire.node.internal.state;

import org.jspecify.annotations.NullMarked;

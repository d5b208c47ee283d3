/** Collections for names that clients choose. */
@NullMarked
package io.clusterwire.netty.node.internal.collection;

import org.jspecify.annotations.NullMarked;

/** A node that stores string keys and is a full member of clusters of real servers. Start with {@link io.clusterwire.examples.node.NodeCommand}. */
@NullMarked
package io.clusterwire.examples.node;

import org.jspecify.annotations.NullMarked;

/** A bulk loader for clusters, built on the request reader, the command routing and the cluster client. */
@NullMarked
package io.clusterwire.examples.load;

import org.jspecify.annotations.NullMarked;

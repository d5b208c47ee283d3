/** The program that carries the cluster bus of real servers. It runs in a JVM of its own, with Netty and this package alone. */
@NullMarked
package io.clusterwire.testkit.internal.relay;

import org.jspecify.annotations.NullMarked;

/** Whole clients on loopback, beside Jedis and Lettuce. */
@NullMarked
package io.clusterwire.benchmarks.clients;

import org.jspecify.annotations.NullMarked;

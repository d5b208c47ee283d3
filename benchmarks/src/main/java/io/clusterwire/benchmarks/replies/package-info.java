/** Compares the readers of replies with Jedis, on generated kinds of replies that arrive in several ways. */
@NullMarked
package io.clusterwire.benchmarks.replies;

import org.jspecify.annotations.NullMarked;

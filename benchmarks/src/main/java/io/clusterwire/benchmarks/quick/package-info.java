/** Starts JMH, and turns its results into ratios and charts. */
@NullMarked
package io.clusterwire.benchmarks.quick;

import org.jspecify.annotations.NullMarked;

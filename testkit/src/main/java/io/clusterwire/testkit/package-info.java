/** A Redis or Valkey cluster in a test, with faults on demand. Start with {@link io.clusterwire.testkit.TestCluster} or {@link io.clusterwire.testkit.ClusterExtension}. */
@NullMarked
package io.clusterwire.testkit;

import org.jspecify.annotations.NullMarked;

/** A member of a Redis or Valkey cluster that keeps its keys in a map. */
@NullMarked
package io.clusterwire.examples.store;

import org.jspecify.annotations.NullMarked;

/** Starts, stops and cuts off single nodes: Java nodes in this process, or server programs. */
@NullMarked
package io.clusterwire.testkit.internal.backend;

import org.jspecify.annotations.NullMarked;

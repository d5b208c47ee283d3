/** Shared by the examples and the live tests. It may change in any release. */
@NullMarked
package io.clusterwire.examples.internal;

import org.jspecify.annotations.NullMarked;

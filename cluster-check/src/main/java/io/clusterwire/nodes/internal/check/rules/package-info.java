/** The second stage of the check: makes the findings and the state. Uses {@code facts}. Not exported. */
@NullMarked
package io.clusterwire.nodes.internal.check.rules;

import org.jspecify.annotations.NullMarked;

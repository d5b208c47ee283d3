/** Runs the stages of the check on the views of one cluster. Not exported. */
@NullMarked
package io.clusterwire.nodes.internal.check;

import org.jspecify.annotations.NullMarked;

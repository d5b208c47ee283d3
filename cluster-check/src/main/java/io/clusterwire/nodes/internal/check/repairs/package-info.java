/** The last stage of the check: gives findings their repairs. Uses {@code facts} and {@code rules}. Not exported. */
@NullMarked
package io.clusterwire.nodes.internal.check.repairs;

import org.jspecify.annotations.NullMarked;

/** The first stage of the check: what the views show, and the collector of findings. Not exported. */
@NullMarked
package io.clusterwire.nodes.internal.check.facts;

import org.jspecify.annotations.NullMarked;

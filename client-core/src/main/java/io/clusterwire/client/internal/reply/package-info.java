/** Matches replies to calls, follows errors, and refreshes the topology. */
@NullMarked
package io.clusterwire.client.internal.reply;

import org.jspecify.annotations.NullMarked;

/** Notices silent and lost connections, and restores what they carried: commands, subscriptions and the cache. */
@NullMarked
package io.clusterwire.client.internal.recovery;

import org.jspecify.annotations.NullMarked;

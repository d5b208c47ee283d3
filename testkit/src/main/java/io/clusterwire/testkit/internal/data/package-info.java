/** The data of a node: string keys with expiry, the commands that read and write them, and their form in snapshots. */
@NullMarked
package io.clusterwire.testkit.internal.data;

import org.jspecify.annotations.NullMarked;

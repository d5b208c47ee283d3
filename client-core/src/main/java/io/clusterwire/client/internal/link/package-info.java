/** Opens and closes connections, and tells the driver what to do with them. */
@NullMarked
package io.clusterwire.client.internal.link;

import org.jspecify.annotations.NullMarked;

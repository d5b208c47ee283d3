/** Makes calls of submitted commands, also of those for several nodes. */
@NullMarked
package io.clusterwire.client.internal.request;

import org.jspecify.annotations.NullMarked;

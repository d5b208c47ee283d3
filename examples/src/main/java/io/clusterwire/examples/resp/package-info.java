/** A RESP3 server on the handlers of {@code io.clusterwire.netty.resp}. */
@NullMarked
package io.clusterwire.examples.resp;

import org.jspecify.annotations.NullMarked;

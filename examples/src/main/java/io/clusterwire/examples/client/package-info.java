/** The published client on an event loop of the application, and a host of {@link io.clusterwire.client.ClientCore} on blocking sockets. */
@NullMarked
package io.clusterwire.examples.client;

import org.jspecify.annotations.NullMarked;

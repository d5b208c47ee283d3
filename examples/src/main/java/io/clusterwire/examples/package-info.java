/**
 * Programs built on the libraries: clients, a loader, a proxy, cluster nodes, and a tour.
 *
 * <p>Written to be read and copied. Not published.
 */
@NullMarked
package io.clusterwire.examples;

import org.jspecify.annotations.NullMarked;

/** What a core learns about other nodes: addresses, health, roles and slots. */
@NullMarked
package io.clusterwire.node.internal.membership;

import org.jspecify.annotations.NullMarked;

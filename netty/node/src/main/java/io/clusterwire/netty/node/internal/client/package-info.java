/** The connections of clients and their state: replies, transactions and subscriptions. */
@NullMarked
package io.clusterwire.netty.node.internal.client;

import org.jspecify.annotations.NullMarked;

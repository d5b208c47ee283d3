/** Forms, observes and changes a cluster through the commands of its nodes, alike for both back ends. */
@NullMarked
package io.clusterwire.testkit.internal.control;

import org.jspecify.annotations.NullMarked;

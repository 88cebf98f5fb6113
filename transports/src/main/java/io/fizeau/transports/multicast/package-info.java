/** The choice of interface and group for IP multicast, and the rule that keeps it off the user's network. */
@NullMarked
package io.fizeau.transports.multicast;

import org.jspecify.annotations.NullMarked;

/** The TCK, which verifies that a transport meets its declared guarantees. Extend {@code TransportConformance}. */
@NullMarked
package io.fizeau.core.tck;

import org.jspecify.annotations.NullMarked;

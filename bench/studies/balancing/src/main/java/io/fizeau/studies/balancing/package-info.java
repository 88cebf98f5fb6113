/** The study of client-side load balancing and caching, with simulated servers whose service time uses no CPU. */
@NullMarked
package io.fizeau.studies.balancing;

import org.jspecify.annotations.NullMarked;

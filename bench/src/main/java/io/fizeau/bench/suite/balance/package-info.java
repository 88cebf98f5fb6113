/** Client-side load balancing and caching, and simulated servers whose service time uses no CPU. */
@NullMarked
package io.fizeau.bench.suite.balance;

import org.jspecify.annotations.NullMarked;

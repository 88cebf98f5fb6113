/** Read-only access to protocol counters: kernel TCP, Aeron media drivers and network devices. */
@NullMarked
package io.fizeau.bench.common.counters;

import org.jspecify.annotations.NullMarked;

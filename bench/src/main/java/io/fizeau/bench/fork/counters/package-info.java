/** What the protocols under the transports did: the kernel's TCP, Aeron's drivers, the network device. Reads, and changes nothing. */
@NullMarked
package io.fizeau.bench.fork.counters;

import org.jspecify.annotations.NullMarked;

/** Runs on several hosts: how commands and Fizeau itself get there, and the network between them. */
@NullMarked
package io.fizeau.bench.coordinator.hosts;

import org.jspecify.annotations.NullMarked;

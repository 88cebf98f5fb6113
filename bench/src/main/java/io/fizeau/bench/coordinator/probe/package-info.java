/** The probe of the network path between two hosts: its reachability, RTT, rates, queues and loss. */
@NullMarked
package io.fizeau.bench.coordinator.probe;

import org.jspecify.annotations.NullMarked;

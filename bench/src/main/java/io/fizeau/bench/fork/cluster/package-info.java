/** Starts the processes of a cluster, injects faults into them, generates the client's load and checks its history. */
@NullMarked
package io.fizeau.bench.fork.cluster;

import org.jspecify.annotations.NullMarked;

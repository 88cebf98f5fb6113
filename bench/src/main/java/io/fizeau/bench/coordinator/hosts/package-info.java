/** Multi-host runs: remote execution through ssh or Slurm, installation, and the network between the hosts. */
@NullMarked
package io.fizeau.bench.coordinator.hosts;

import org.jspecify.annotations.NullMarked;

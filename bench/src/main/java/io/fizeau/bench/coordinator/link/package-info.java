/**
 * Network emulation for a run: link selection, the run's network namespace, and the link configuration of each fork.
 */
@NullMarked
package io.fizeau.bench.coordinator.link;

import org.jspecify.annotations.NullMarked;

/**
 * Network emulation for a run: link selection, the run's network namespace, and the link configuration of each fork.
 *
 * <p><a href="doc-files/emulated-links.html">Measuring over an emulated link</a> has the durations and the validity
 * rules.
 */
@NullMarked
package io.fizeau.bench.coordinator.link;

import org.jspecify.annotations.NullMarked;

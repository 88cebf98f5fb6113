/**
 * Deterministic simulation of sessions and protocols: a seed generates an impaired link and a workload, and all
 * invariants are asserted.
 */
@NullMarked
package io.fizeau.transports.arq.virtual;

import org.jspecify.annotations.NullMarked;

/** Throughput of a saturated flow and fairness at a shared bottleneck, in virtual time. */
@NullMarked
package io.fizeau.transports.arq.flow;

import org.jspecify.annotations.NullMarked;

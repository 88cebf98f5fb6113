/** {@code arq-selective}: selective repeat with the loss detection, probes and congestion control of RFC 9002. */
@NullMarked
package io.fizeau.transports.arq.selective;

import org.jspecify.annotations.NullMarked;

/** Conformance and hostile-peer tests of the TLS transports. */
@NullMarked
package io.fizeau.transports.tls;

import org.jspecify.annotations.NullMarked;

/** Tests of the TLS contexts and channel. */
@NullMarked
package io.fizeau.transports.tls.engine;

import org.jspecify.annotations.NullMarked;

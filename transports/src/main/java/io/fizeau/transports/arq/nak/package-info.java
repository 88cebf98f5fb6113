/**
 * {@code arq-nak} and {@code arq-fec}: loss recovery by negative acknowledgements, without and with forward error
 * correction.
 */
@NullMarked
package io.fizeau.transports.arq.nak;

import org.jspecify.annotations.NullMarked;

/**
 * Hand-written loops that use sockets and Aeron directly, without the transport SPI, as baselines for the transports.
 */
@NullMarked
package io.fizeau.bench.suite.baseline;

import org.jspecify.annotations.NullMarked;

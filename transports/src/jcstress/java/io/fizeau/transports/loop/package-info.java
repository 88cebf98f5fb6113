/** Stress tests of the connection lifecycle. */
package io.fizeau.transports.loop;

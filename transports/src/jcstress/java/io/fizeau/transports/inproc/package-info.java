/** Stress tests of the state shared by both sides of an in-process connection. */
package io.fizeau.transports.inproc;

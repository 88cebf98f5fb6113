/** An example plug-in that adapts the Java client of NATS. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

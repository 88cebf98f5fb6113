/** An example plug-in that adapts the QUIC library kwik. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

/** An example plug-in that adapts Java-WebSocket. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

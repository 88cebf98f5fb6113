/** An example plug-in that adapts JeroMQ. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

/** An example plug-in that measures a Redis server. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

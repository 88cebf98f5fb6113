/** An example plug-in that adapts java-Kcp. */
@NullMarked
package io.fizeau.examples;

import org.jspecify.annotations.NullMarked;

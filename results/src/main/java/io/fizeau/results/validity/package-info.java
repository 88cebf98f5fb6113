/** The rules that decide whether a row is valid, and their findings. */
@NullMarked
package io.fizeau.results.validity;

import org.jspecify.annotations.NullMarked;

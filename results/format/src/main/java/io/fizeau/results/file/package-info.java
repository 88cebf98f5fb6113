/** Scratch directories, the only ones that Fizeau deletes recursively. */
@NullMarked
package io.fizeau.results.file;

import org.jspecify.annotations.NullMarked;

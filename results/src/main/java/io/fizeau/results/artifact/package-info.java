/**
 * Regenerates the committed reference runs and all figures and tables of the docs, and checks the claims in the docs.
 */
@NullMarked
package io.fizeau.results.artifact;

import org.jspecify.annotations.NullMarked;

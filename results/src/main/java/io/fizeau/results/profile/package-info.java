/** Analyses the CPU profiles of {@code --flamegraph}: where the time goes, and which frames grew. */
@NullMarked
package io.fizeau.results.profile;

import org.jspecify.annotations.NullMarked;

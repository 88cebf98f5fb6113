/** The notes, findings and logs that a fork writes into a run. */
@NullMarked
package io.fizeau.results.run;

import org.jspecify.annotations.NullMarked;

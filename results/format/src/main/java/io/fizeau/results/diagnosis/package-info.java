/** The counters that a fork reports for the diagnosis of its bottleneck. */
@NullMarked
package io.fizeau.results.diagnosis;

import org.jspecify.annotations.NullMarked;

/** Self-tests of the harness: experiments with known results, and their execution, evaluation and reporting. */
@NullMarked
package io.fizeau.bench.coordinator.selftest;

import org.jspecify.annotations.NullMarked;

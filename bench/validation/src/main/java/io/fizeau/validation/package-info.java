/** Self-tests of the harness: experiments with known results, and their execution, evaluation and reporting. */
@NullMarked
package io.fizeau.validation;

import org.jspecify.annotations.NullMarked;

/** The known answers of this study. Built only together with {@code bench/validation}. */
@NullMarked
package io.fizeau.studies.balancing.validation;

import org.jspecify.annotations.NullMarked;

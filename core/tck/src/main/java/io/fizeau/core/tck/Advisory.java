package io.fizeau.core.tck;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test of behaviour that is desirable, but is not required by a guarantee and does not affect results. A
 * failure is only a warning, so the transport may still be benchmarked.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface Advisory {}

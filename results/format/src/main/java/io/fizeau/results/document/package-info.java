/** The numbers and phrases that forks print and parse too. */
@NullMarked
package io.fizeau.results.document;

import org.jspecify.annotations.NullMarked;

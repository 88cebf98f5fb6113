/** The data model and reader of run folders. */
@NullMarked
package io.fizeau.results.run;

import org.jspecify.annotations.NullMarked;

/** The study of scale: many connections, and many subscribers. */
@NullMarked
package io.fizeau.studies.scale;

import org.jspecify.annotations.NullMarked;

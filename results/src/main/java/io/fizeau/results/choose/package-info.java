/** Ranks the measured transports by a user's requirements. */
@NullMarked
package io.fizeau.results.choose;

import org.jspecify.annotations.NullMarked;

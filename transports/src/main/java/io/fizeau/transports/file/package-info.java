/** Cleanup of the files that transports create. */
@NullMarked
package io.fizeau.transports.file;

import org.jspecify.annotations.NullMarked;

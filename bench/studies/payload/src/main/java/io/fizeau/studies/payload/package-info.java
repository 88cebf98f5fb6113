/** The study of payloads: codecs, and the break-even bandwidth of compression. */
@NullMarked
package io.fizeau.studies.payload;

import org.jspecify.annotations.NullMarked;

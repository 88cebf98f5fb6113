/** Opening connections, and echoing on many of them. */
@NullMarked
package io.fizeau.studies.scale.connections;

import org.jspecify.annotations.NullMarked;

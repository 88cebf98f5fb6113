/** Command results and their output formats. This package does not depend on runs. */
@NullMarked
package io.fizeau.results.document;

import org.jspecify.annotations.NullMarked;

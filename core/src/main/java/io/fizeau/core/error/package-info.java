/** The exception type of the core module, which carries a recovery action. */
@NullMarked
package io.fizeau.core.error;

import org.jspecify.annotations.NullMarked;

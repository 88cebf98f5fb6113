/** Records that hold the values of system properties. */
@NullMarked
package io.fizeau.bench.common.settings;

import org.jspecify.annotations.NullMarked;

/** Typed, validated options of transports and layers, and the options common to all transports. */
@NullMarked
package io.fizeau.core.settings;

import org.jspecify.annotations.NullMarked;

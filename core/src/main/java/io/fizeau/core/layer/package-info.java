/** Support for layers that encode and decode individual messages: wrapping and rejection counting. */
@NullMarked
package io.fizeau.core.layer;

import org.jspecify.annotations.NullMarked;

/** Base classes for transports whose library receives on its own threads and delivers through callbacks. */
@NullMarked
package io.fizeau.core.callback;

import org.jspecify.annotations.NullMarked;

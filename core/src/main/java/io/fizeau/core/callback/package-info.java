/** Base classes for transports whose library has an event loop or its own threads, and delivers through callbacks. */
@NullMarked
package io.fizeau.core.callback;

import org.jspecify.annotations.NullMarked;

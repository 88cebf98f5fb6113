/** The Aeron transports, over UDP and IPC, with an embedded or external media driver. */
@NullMarked
package io.fizeau.transports.aeron;

import org.jspecify.annotations.NullMarked;

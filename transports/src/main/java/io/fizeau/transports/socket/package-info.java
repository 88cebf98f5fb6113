/** Options and error handling shared by the socket transports. */
@NullMarked
package io.fizeau.transports.socket;

import org.jspecify.annotations.NullMarked;

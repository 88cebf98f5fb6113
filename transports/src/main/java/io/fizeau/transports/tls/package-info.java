/** Authenticated and encrypted transports over TLS 1.3. */
@NullMarked
package io.fizeau.transports.tls;

import org.jspecify.annotations.NullMarked;

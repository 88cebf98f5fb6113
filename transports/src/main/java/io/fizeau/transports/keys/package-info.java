/** The key directory: a private key and certificate for TLS. */
@NullMarked
package io.fizeau.transports.keys;

import org.jspecify.annotations.NullMarked;

/** The key directory: a private key and certificate for TLS, and a pre-shared key for the AEAD layers. */
@NullMarked
package io.fizeau.transports.keys;

import org.jspecify.annotations.NullMarked;

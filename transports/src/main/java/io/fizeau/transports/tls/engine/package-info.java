/** TLS support for the NIO and HTTP transports: contexts built from a key directory, and an SSLEngine channel. */
@NullMarked
package io.fizeau.transports.tls.engine;

import org.jspecify.annotations.NullMarked;

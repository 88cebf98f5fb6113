/** A client for any HTTP server, on Netty's codecs. */
@NullMarked
package io.fizeau.plugins.http;

import org.jspecify.annotations.NullMarked;

/** The options and the URL of the HTTP client, which the coordinator and the Netty plug-in share. */
@NullMarked
package io.fizeau.transports.http;

import org.jspecify.annotations.NullMarked;

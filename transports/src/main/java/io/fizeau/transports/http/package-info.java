/** Transports over HTTP/1.1 and HTTP/2, with a Jetty server and the JDK client or a minimal NIO client. */
@NullMarked
package io.fizeau.transports.http;

import org.jspecify.annotations.NullMarked;

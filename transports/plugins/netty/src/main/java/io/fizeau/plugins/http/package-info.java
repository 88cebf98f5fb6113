/** HTTP on Netty's codecs: a client for any server, and the transports that send each message as a POST with that client. */
@NullMarked
package io.fizeau.plugins.http;

import org.jspecify.annotations.NullMarked;

package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpRequest;
import java.util.function.IntFunction;

/**
 * What the requests of a {@link ClientChannel} have in common.
 *
 * @param head the method, the target and the headers.
 * @param http1Head returns that head as HTTP/1.1 encodes it for a body of the given length.
 * @param maxStreams the maximum number of requests in flight with HTTP/2.
 * @param decompresses whether to decode the content coding of a response.
 */
record ClientConfig(
        HttpRequest head, IntFunction<ByteBuf> http1Head, boolean isSecure, int maxStreams, boolean decompresses) {}

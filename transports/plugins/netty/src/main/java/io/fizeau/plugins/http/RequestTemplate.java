package io.fizeau.plugins.http;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.UserFiles;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.http.HttpClientOptions;
import io.fizeau.transports.http.HttpUrl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.search.AbstractSearchProcessorFactory;
import io.netty.buffer.search.SearchProcessorFactory;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The request that the options describe, and the response that they expect. Immutable, if the buffers are only duplicated. */
final class RequestTemplate {

    final HttpUrl url;
    final boolean isHttp2;
    final HttpRequest head;
    final ByteBuf http1Head;
    final ByteBuf body;
    final Optional<SslContext> tls;
    /** Searches a body chunk by chunk; null if any body is right. */
    final @Nullable SearchProcessorFactory expectedText;

    private final BitSet expectedStatuses = new BitSet();

    /**
     * Reads the files that the options name.
     *
     * @throws TransportException if one of them is unusable.
     */
    RequestTemplate(final HttpUrl url, final Settings options) {
        final String bodyFile = options.get(HttpClientOptions.BODY);
        final HttpMethod method = url.isGrpc()
                ? HttpMethod.POST
                : HttpMethod.valueOf(HttpClientOptions.method(options.get(HttpClientOptions.METHOD), bodyFile));
        this.url = url;
        this.isHttp2 = HttpClientOptions.isHttp2(options);
        final byte[] content = bodyFile.isEmpty() ? new byte[0] : readBody(Path.of(bodyFile));
        this.body = constant(url.isGrpc() ? GrpcCall.frame(content) : content);
        this.head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, url.target(), readHeaders(options));
        if (!head.headers().contains(HttpHeaderNames.HOST)) {
            head.headers().set("Host", url.authority());
        }
        if (url.isGrpc()) {
            GrpcCall.addHeaders(head.headers());
        } else if (body.isReadable()
                || List.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH).contains(method)) {
            head.headers().set("Content-Length", body.readableBytes());
        }
        this.http1Head = encode(head);
        this.tls = url.isSecure()
                ? Optional.of(newTlsContext(options.get(HttpClientOptions.CA_FILE), isHttp2))
                : Optional.empty();
        final byte[] text = options.get(HttpClientOptions.EXPECT_BODY).getBytes(StandardCharsets.UTF_8);
        this.expectedText = text.length == 0 ? null : AbstractSearchProcessorFactory.newKmpSearchProcessorFactory(text);
        for (final String status : options.get(HttpClientOptions.EXPECT_STATUS).split(",", -1)) {
            expectedStatuses.set(
                    Integer.parseInt(status.replace('x', '0')), Integer.parseInt(status.replace('x', '9')) + 1);
        }
    }

    boolean expects(final int status) {
        return status > 0 && expectedStatuses.get(status);
    }

    /** Returns whether the request may be repeated although the server may have processed it (RFC 9110, 9.2.2). */
    boolean isIdempotent() {
        return List.of(
                        HttpMethod.GET,
                        HttpMethod.HEAD,
                        HttpMethod.PUT,
                        HttpMethod.DELETE,
                        HttpMethod.OPTIONS,
                        HttpMethod.TRACE)
                .contains(head.method());
    }

    private static ByteBuf encode(final HttpRequest head) {
        final EmbeddedChannel encoder = new EmbeddedChannel(new HttpRequestEncoder());
        encoder.writeOutbound(head);
        final ByteBuf bytes = constant(
                ByteBufUtil.getBytes((ByteBuf) encoder.outboundMessages().element()));
        encoder.finishAndReleaseAll();
        return bytes;
    }

    /** Returns a direct buffer that needs no release, so that every request can write a duplicate of it. */
    private static ByteBuf constant(final byte[] bytes) {
        return Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(
                ByteBuffer.allocateDirect(bytes.length).put(bytes).flip()));
    }

    private static byte[] readBody(final Path file) {
        final String error = "the body " + file + " must be a readable file of at most " + UserFiles.MAX_MIB + " MiB";
        try {
            if (!Files.isRegularFile(file)) {
                throw TransportException.badRequest(error);
            }
            return UserFiles.read(file);
        } catch (final IOException e) {
            throw TransportException.badRequest(error, e);
        }
    }

    private static HttpHeaders readHeaders(final Settings options) {
        final HttpHeaders headers = new DefaultHttpHeaders();
        final Map<String, String> values = RequestOptions.secrets(options);
        for (final String key : HttpClientOptions.headerKeys(options.get(HttpClientOptions.HEADERS))) {
            if (!values.containsKey(key)) {
                throw TransportException.badRequest(
                        "the value of the header " + key + " is missing: give it with --header");
            }
            headers.add(HttpClientOptions.headerName(key), values.get(key));
        }
        return headers;
    }

    private static SslContext newTlsContext(final String caFile, final boolean isHttp2) {
        try {
            final SslContextBuilder builder = SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .endpointIdentificationAlgorithm("HTTPS")
                    .applicationProtocolConfig(new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                            isHttp2 ? ApplicationProtocolNames.HTTP_2 : ApplicationProtocolNames.HTTP_1_1));
            return (caFile.isEmpty() ? builder : builder.trustManager(new File(caFile))).build();
        } catch (final SSLException | IllegalArgumentException e) {
            throw TransportException.badRequest("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}

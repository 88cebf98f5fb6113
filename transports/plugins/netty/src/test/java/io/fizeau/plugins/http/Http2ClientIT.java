package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks HTTP/2 and TLS against a server that sends given frames. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("FutureReturnValueIgnored") // the client notices what was not written
class Http2ClientIT {
    private static final int MAX_STREAMS = 3;
    private static final int LAST_STREAM_ID = 19; // the tenth request

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicInteger responseCount = new AtomicInteger();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void shouldKeepToTheStreamLimitAndSendEachRequestOnceDespiteGoAway() throws IOException {
        Path body = Files.write(directory.resolve("body"), new byte[100_000]);

        assertThat(Requests.send(
                        45,
                        "http://127.0.0.1:" + serve(Optional.empty()) + "/200",
                        "http2=true&connections=1&streams=8&expectBody=hello&requestTimeout=30s&body=" + body))
                .containsOnlyKeys("requests", "reconnects", "receivedBytes", "firstByteNs")
                .containsEntry("reconnects", 4L);
        assertThat(responseCount).hasValue(45);
    }

    @ParameterizedTest
    @CsvSource({
        "503, status 503",
        "refuse, timeout after 2s with REFUSED_STREAM",
        "cancel, stream reset with CANCEL",
        "empty200, malformed response with a content-length but no content",
        "calm, GOAWAY with ENHANCE_YOUR_CALM",
        "short, malformed response",
        "grpc-headers, grpc-status 12 (UNIMPLEMENTED)",
        "grpc-14, grpc-status 14 (UNAVAILABLE)",
        "grpc-x, an unknown grpc-status",
        "grpc-none, gRPC response without a grpc-status",
        "hang, timeout after 2s without a response"
    })
    void shouldCountAFailureByKind(String path, String kind) {
        assertThat(Requests.failures(
                        1,
                        "http://127.0.0.1:" + serve(Optional.empty()) + '/' + path,
                        "http2=true&requestTimeout=" + (kind.startsWith("timeout") ? "2s" : "30s")))
                .isEqualTo(Map.of(kind, 1L));
    }

    @ParameterizedTest
    @CsvSource({"empty200, HEAD", "empty204, GET", "empty304, GET"})
    void shouldAcceptALengthWithoutContentWhereNoneIsAllowed(String path, String method) {
        assertThat(Requests.failures(
                        2,
                        "http://127.0.0.1:" + serve(Optional.empty()) + '/' + path,
                        "http2=true&requestTimeout=30s&expectStatus=2xx%2c304&method=" + method))
                .isEmpty();
    }

    @Test
    void shouldAcceptAGrpcCallThatSucceeded() {
        assertThat(Requests.failures(
                        2, "http://127.0.0.1:" + serve(Optional.empty()) + "/grpc-0", "http2=true&requestTimeout=30s"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "grpc-message, ",
        "grpc-0, gRPC response without a message",
        "grpc-14, grpc-status 14 (UNAVAILABLE)",
        "200, gRPC response without a grpc-status"
    })
    void shouldAcceptOnlyAMessageAndTheStatusOkFromAGrpcUrl(String path, String failure) {
        assertThat(Requests.failures(
                        1, "grpc://127.0.0.1:" + serve(Optional.empty()) + "/pkg.Orders/" + path, "requestTimeout=30s"))
                .isEqualTo(failure == null ? Map.of() : Map.of(failure, 1L));
    }

    @Test
    void shouldRepeatAndCountARefusedRequestOfAnyMethod() {
        assertThat(Requests.send(
                        4,
                        "http://127.0.0.1:" + serve(Optional.empty()) + "/refuse-second",
                        "http2=true&connections=1&requestTimeout=30s&method=POST"))
                .containsOnlyKeys("requests", "reconnects", "receivedBytes", "firstByteNs", "unanswered")
                .containsEntry("unanswered", 1L);
        assertThat(responseCount).hasValue(4);
    }

    @Test
    void shouldAcceptHundredsOfRefusalsOnOneConnection() {
        assertThat(Requests.send(
                        2,
                        "http://127.0.0.1:" + serve(Optional.empty()) + "/refuse-300",
                        "http2=true&connections=1&requestTimeout=30s"))
                .containsOnlyKeys("requests", "reconnects", "receivedBytes", "firstByteNs", "unanswered")
                .containsEntry("unanswered", 300L);
    }

    @Test
    void shouldVerifyTheIssuerAndTheNameOfACertificate() throws Exception {
        Path store = directory.resolve("keys.p12");
        char[] password = UUID.randomUUID().toString().toCharArray();
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        new String(password))
                .start()
                .waitFor();
        KeyStore keys = KeyStore.getInstance(store.toFile(), password);
        X509Certificate certificate = (X509Certificate) keys.getCertificate("mykey");
        Path ca = Files.writeString(
                directory.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        int port =
                serve(Optional.of(SslContextBuilder.forServer((PrivateKey) keys.getKey("mykey", password), certificate)
                        .build()));
        String options = "http2=true&requestTimeout=30s";

        assertThat(Requests.failures(1, "https://127.0.0.1:" + port + "/200", options)
                        .keySet())
                .singleElement()
                .asString()
                .contains("certificate is rejected");
        assertThat(Requests.failures(1, "https://localhost:" + port + "/200", options + "&caFile=" + ca)
                        .keySet())
                .singleElement()
                .asString()
                .contains("certificate is rejected", "localhost");
        assertThat(responseCount).hasValue(0);
        assertThat(Requests.failures(3, "https://127.0.0.1:" + port + "/200", options + "&caFile=" + ca))
                .isEmpty();
    }

    private int serve(Optional<SslContext> tls) {
        return ((InetSocketAddress) new ServerBootstrap()
                        .group(group)
                        .channel(NioServerSocketChannel.class)
                        .childHandler(new ChannelInitializer<>() {
                            @Override
                            protected void initChannel(Channel channel) {
                                tls.ifPresent(
                                        context -> channel.pipeline().addLast(context.newHandler(channel.alloc())));
                                channel.pipeline()
                                        .addLast(new Http2ConnectionHandlerBuilder()
                                                .initialSettings(new Http2Settings().maxConcurrentStreams(MAX_STREAMS))
                                                .frameListener(new Responder())
                                                .encoderEnforceMaxRstFramesPerWindow(0, 0)
                                                .build());
                                channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                                    @Override
                                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                                        context.close();
                                    }
                                });
                            }
                        })
                        .bind(InetAddress.getLoopbackAddress(), 0)
                        .syncUninterruptibly()
                        .channel()
                        .localAddress())
                .getPort();
    }

    /** Acts as the path of the request says. */
    private final class Responder extends Http2FrameAdapter {
        private String action = "";

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast) {
            action = headers.path().toString().replaceFirst(".*/", "");
            if (id == LAST_STREAM_ID && !action.equals("refuse-300")) {
                codec(context).goAway(context, id, 0, Unpooled.EMPTY_BUFFER, context.newPromise());
            }
            onDataRead(context, id, Unpooled.EMPTY_BUFFER, 0, isLast);
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            switch (isLast ? action : "hang") {
                case "hang" -> {}
                case "refuse" -> reset(context, id, Http2Error.REFUSED_STREAM);
                case "cancel" -> reset(context, id, Http2Error.CANCEL);
                case "refuse-second", "refuse-300" -> {
                    if (id >= 3 && id < 3 + 2 * (action.equals("refuse-300") ? 300 : 1)) {
                        reset(context, id, Http2Error.REFUSED_STREAM);
                    } else {
                        respond(context, id, new DefaultHttp2Headers().status("200"));
                    }
                }
                case "empty200", "empty204", "empty304" ->
                    codec(context)
                            .encoder()
                            .writeHeaders(
                                    context,
                                    id,
                                    new DefaultHttp2Headers()
                                            .status(action.replace("empty", ""))
                                            .set("content-length", "500"),
                                    0,
                                    true,
                                    context.newPromise());
                case "calm" ->
                    codec(context)
                            .goAway(
                                    context,
                                    id,
                                    Http2Error.ENHANCE_YOUR_CALM.code(),
                                    Unpooled.EMPTY_BUFFER,
                                    context.newPromise());
                case "grpc-headers" -> writeHeaders(context, id, grpcHeaders().set("grpc-status", "12"), true);
                case "grpc-none" -> respond(context, id, grpcHeaders());
                case "grpc-0", "grpc-14", "grpc-x" -> {
                    writeHeaders(context, id, grpcHeaders(), false);
                    writeHeaders(
                            context,
                            id,
                            new DefaultHttp2Headers().set("grpc-status", action.replace("grpc-", "")),
                            true);
                }
                case "grpc-message" -> {
                    writeHeaders(context, id, grpcHeaders(), false);
                    codec(context)
                            .encoder()
                            .writeData(context, id, data.retainedDuplicate(), 0, false, context.newPromise());
                    writeHeaders(context, id, new DefaultHttp2Headers().set("grpc-status", "0"), true);
                }
                case "short" ->
                    respond(context, id, new DefaultHttp2Headers().status("200").set("content-length", "9"));
                default -> respond(context, id, new DefaultHttp2Headers().status(action));
            }
            return data.readableBytes();
        }

        private static Http2Headers grpcHeaders() {
            return new DefaultHttp2Headers().status("200").set("content-type", "application/grpc+proto");
        }

        private void writeHeaders(ChannelHandlerContext context, int id, Http2Headers headers, boolean isLast) {
            codec(context).encoder().writeHeaders(context, id, headers, 0, isLast, context.newPromise());
        }

        private void reset(ChannelHandlerContext context, int id, Http2Error error) {
            codec(context).resetStream(context, id, error.code(), context.newPromise());
        }

        private void respond(ChannelHandlerContext context, int id, Http2Headers headers) {
            responseCount.incrementAndGet();
            codec(context).encoder().writeHeaders(context, id, headers, 0, false, context.newPromise());
            codec(context)
                    .encoder()
                    .writeData(
                            context,
                            id,
                            Unpooled.copiedBuffer("hello", StandardCharsets.UTF_8),
                            0,
                            true,
                            context.newPromise());
        }

        private static Http2ConnectionHandler codec(ChannelHandlerContext context) {
            return (Http2ConnectionHandler) context.handler();
        }
    }
}

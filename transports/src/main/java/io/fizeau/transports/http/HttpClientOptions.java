package io.fizeau.transports.http;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.List;

/** The options of the transport {@value #NAME}. It is in the Netty plug-in, and the keys of an experiment set these options. */
public final class HttpClientOptions {
    /** The name of the transport. */
    public static final String NAME = "http";

    /** An {@link HttpUrl} without credentials. */
    public static final Option<String> URL = Option.text("url", "", "the URL; that of a managed server has {port}")
            .describingServer();

    /** The request method. */
    public static final Option<String> METHOD = Option.text(
                    "method", "", "the request method; default: GET, or POST with a body")
            .describingServer();

    /**
     * The keys of the headers in {@link io.fizeau.core.settings.RequestOptions#SECRETS_FILE}, separated by spaces. A key is a header's name, with
     * {@code :2} for its second value in the experiment, and so on.
     */
    public static final Option<String> HEADERS = Option.text(
                    "headers", "", "set by --header: the names of the request headers")
            .describingServer();

    /** The path of the request's content. */
    public static final Option<String> BODY = Option.text(
                    "body", "", "a file with the request body; for gRPC, the serialised message")
            .describingServer();

    /** Status codes or classes, separated by commas. */
    public static final Option<String> EXPECT_STATUS = Option.text(
                    "expectStatus", "2xx", "the statuses of a successful response, such as 200,3xx")
            .describingServer();

    /** A text whose UTF-8 bytes each response must contain. */
    public static final Option<String> EXPECT_BODY = Option.text(
                    "expectBody",
                    "",
                    "a substring that each response body must contain, after gzip or deflate is decoded")
            .describingServer();

    /** The path of the trust anchors. */
    public static final Option<String> CA_FILE = Option.text(
                    "caFile", "", "a PEM file with the certificates to trust instead of the JDK's")
            .describingServer();

    /** The protocol version. */
    public static final Option<Boolean> HTTP2 = Option.flag(
                    "http2", false, "use HTTP/2: by ALPN with https, and with prior knowledge otherwise")
            .describingServer();

    private HttpClientOptions() {}

    /** Returns the keys in a value of {@link #HEADERS}. */
    public static List<String> headerKeys(final String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    /** Returns the name of a header, given its key or {@code NAME: VALUE}. */
    public static String headerName(final String text) {
        return text.split(":", 2)[0];
    }

    /** Returns whether the requests use HTTP/2, as those of gRPC do. */
    public static boolean isHttp2(final Settings options) {
        return options.get(HTTP2) || HttpUrl.parse(options.get(URL)).isGrpc();
    }

    /** Returns the request method, given the values of {@link #METHOD} and {@link #BODY}. */
    public static String method(final String method, final String body) {
        final String defaultMethod = body.isEmpty() ? "GET" : "POST";
        return method.isEmpty() ? defaultMethod : method;
    }
}

package io.fizeau.transports.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of an HTTP server, or of a unary gRPC method. That of a managed server has the placeholders of its command, so it is not a {@link java.net.URI}. Immutable.
 *
 * @param userInfo the percent-encoded credentials; empty if there are none.
 * @param host a name, an IP address (IPv6 in brackets), or {@code {host}}.
 * @param port a number, {@code {port}}, or empty for the scheme's default.
 * @param target the path and the query.
 */
public record HttpUrl(boolean isGrpc, boolean isSecure, String userInfo, String host, String port, String target) {
    private static final Pattern SYNTAX = Pattern.compile(
            "(?i:(?:http|(?<grpc>grpc))(?<tls>s)?)://(?:(?<user>[^/?#]*)@)?(?<host>\\[[\\p{XDigit}:.]+]|[\\w.-]+|\\{host})"
                    + "(?::(?<port>\\d{1,5}|\\{port}))?(?<target>[/?][\\p{Graph}&&[^#]]*)?(?:#.*)?");

    /**
     * Parses a URL.
     *
     * @throws TransportException if it is malformed.
     */
    public static HttpUrl parse(final String text) {
        final Matcher url = SYNTAX.matcher(text);
        if (!url.matches()) {
            throw TransportException.badRequest(
                    "the URL '" + text.replaceFirst("(?s)^(\\w+://)?.*@", "$1")
                            + "' must have the form http[s]://HOST[:PORT]/PATH or grpc[s]://HOST:PORT/SERVICE/METHOD, in ASCII and without spaces");
        }
        final UnaryOperator<String> group = name -> Objects.requireNonNullElse(url.group(name), "");
        return new HttpUrl(
                url.group("grpc") != null,
                url.group("tls") != null,
                group.apply("user"),
                group.apply("host"),
                group.apply("port"),
                group.apply("target").replaceFirst("^/?", "/"));
    }

    /** Returns the scheme, in lower case. */
    public String scheme() {
        return (isGrpc ? "grpc" : "http") + (isSecure ? "s" : "");
    }

    /** Returns whether the port is that of a managed process. */
    public boolean isManaged() {
        return port.equals(ManagedProcess.PORT);
    }

    /** Returns a copy whose placeholders are replaced by an address. */
    public HttpUrl at(final HostPort address) {
        final String addressHost = address.text().substring(0, address.text().lastIndexOf(':'));
        return new HttpUrl(
                isGrpc,
                isSecure,
                userInfo,
                host.replace(ManagedProcess.HOST, addressHost),
                port.replace(ManagedProcess.PORT, Integer.toString(address.port())),
                target);
    }

    /** Returns the address of a URL without placeholders. */
    public HostPort address() {
        return HostPort.parse(port.isEmpty() ? host + (isSecure ? ":443" : ":80") : authority());
    }

    /** Returns the value of the {@code Host} header. */
    public String authority() {
        return port.isEmpty() ? host : host + ':' + port;
    }

    /** Returns the header for the credentials (RFC 7617), as {@code NAME: VALUE}. */
    public Optional<String> authorization() {
        // URLDecoder is meant for forms: it would turn a plus into a space, and reject a lone percent sign.
        final String credentials = URLDecoder.decode(
                        userInfo.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2b"), StandardCharsets.UTF_8)
                + (userInfo.contains(":") ? "" : ":");
        return userInfo.isEmpty()
                ? Optional.empty()
                : Optional.of("Authorization: Basic "
                        + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the URL without its credentials. */
    @Override
    public String toString() {
        return scheme() + "://" + authority() + target;
    }
}

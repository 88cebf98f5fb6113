package io.fizeau.plugins.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.plugins.loop.LoopTransport;
import io.fizeau.transports.http.HttpClientOptions;
import io.fizeau.transports.http.HttpUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The client of any HTTP/1.1 or HTTP/2 server. It sends one fixed request, and follows no redirect. Stateless. */
public final class HttpClientTransport extends LoopTransport {
    /** Creates the transport. Called by the service loader. */
    public HttpClientTransport() {}

    @Override
    public String name() {
        return HttpClientOptions.NAME;
    }

    @Override
    public String description() {
        return "the client of any HTTP or gRPC server, for --url";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(List.of(
                HttpClientOptions.URL,
                HttpClientOptions.METHOD,
                HttpClientOptions.HEADERS,
                HttpClientOptions.BODY,
                HttpClientOptions.EXPECT_STATUS,
                HttpClientOptions.EXPECT_BODY,
                HttpClientOptions.CA_FILE,
                HttpClientOptions.HTTP2,
                RequestOptions.CONNECTIONS,
                RequestOptions.STREAMS,
                RequestOptions.TIMEOUT,
                RequestOptions.SECRETS_FILE));
        options.addAll(ManagedProcess.options("", ""));
        options.addAll(super.options());
        return List.copyOf(options);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees loop = super.guarantees(settings);
        final Guarantees plain = Guarantees.of(
                        loop.maxMessageBytes(),
                        Guarantee.CLIENT_ONLY,
                        Guarantee.FIXED_REQUEST,
                        Guarantee.RELIABLE,
                        Guarantee.KEEPS_BOUNDARIES,
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.CROSSES_HOSTS,
                        Guarantee.ALLOCATES)
                .with(loop.ioModel());
        return settings.isExplicit(HttpClientOptions.URL)
                        && HttpUrl.parse(settings.get(HttpClientOptions.URL)).isSecure()
                ? plain.with(Guarantee.ENCRYPTED).with(Guarantee.AUTHENTICATED)
                : plain;
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), Set.of(ThreadingMode.CALLER));
    }

    @Override
    public Optional<ManagedProcess> managedProcess(final Settings settings) {
        return url(settings).isManaged() ? Optional.of(ManagedProcess.of(settings)) : Optional.empty();
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        final HttpUrl url = url(settings);
        return url.isManaged() ? HostPort.loopback() : url.address();
    }

    /** Omits the path of the secrets, which is not a setting of the experiment. */
    @Override
    protected Settings resolve(final Settings settings) {
        return settings.with(RequestOptions.SECRETS_FILE, "");
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new HttpClientNode(url(settings), loopSettings(settings), settings, context);
    }

    /** Returns the URL, and checks that the other options suit it. */
    private static HttpUrl url(final Settings settings) {
        require(settings.isExplicit(HttpClientOptions.URL), "the transport http needs --url");
        final HttpUrl url = HttpUrl.parse(settings.get(HttpClientOptions.URL));
        require(url.userInfo().isEmpty(), "a run stores its specs: give a URL with credentials to --url");
        require(
                url.isManaged() == ManagedProcess.isConfigured(settings),
                url.isManaged()
                        ? url + " has {port}, so it needs a command that starts the server"
                        : "with a command, the URL must have {port}, as in " + url.scheme() + "://{host}:{port}"
                                + url.target());
        require(
                url.isSecure() || !settings.isExplicit(HttpClientOptions.CA_FILE),
                "a CA file has no effect without an https or grpcs URL");
        require(
                HttpClientOptions.isHttp2(settings) || settings.get(RequestOptions.STREAMS) == 1,
                "--streams requires --http2");
        if (url.isGrpc()) {
            require(
                    url.target().matches("(/[^/?]+){2,}"),
                    "a gRPC URL must end with the service and the method, as in /pkg.Orders/Get");
            require(
                    !settings.isExplicit(HttpClientOptions.METHOD)
                            && !settings.isExplicit(HttpClientOptions.EXPECT_STATUS),
                    "--method and --expect-status do not apply to gRPC, where only the status OK is a success");
        }
        final String method = settings.get(HttpClientOptions.METHOD);
        require(
                method.matches("(?!CONNECT$)[A-Z-]*"),
                "the method '" + method + "' must be in upper case, and not CONNECT");
        final String statuses = settings.get(HttpClientOptions.EXPECT_STATUS);
        require(
                (statuses + ',').matches("([2-5](\\d\\d|xx),)+"),
                "the expected status '" + statuses + "' must be a list such as 200,3xx");
        return url;
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw TransportException.badRequest(message);
        }
    }
}

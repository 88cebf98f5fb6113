package io.fizeau.transports.link.namespace;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.TcpRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The routes of a link in both directions, used to set per-route TCP parameters. Not thread-safe. */
final class TcpRoutes {
    private static final Pattern METRICS = Pattern.compile("\"metrics\":\\[\\{([^}]*)}");
    private static final Pattern CONGESTION = Pattern.compile("\"congestion\":\"([^\"]*)\"");
    private static final Pattern RTO_MIN = Pattern.compile("\"rto_min\":(\\d+)");
    private static final Pattern QUICK_ACK = Pattern.compile("\"quickack\":1");
    private static final String AVAILABLE_CONGESTION_CONTROL_SYSCTL = "net.ipv4.tcp_available_congestion_control";

    private final List<String> routes = new ArrayList<>();
    private TcpRoute pinnedRoute = TcpRoute.SYSTEM; // written by pin

    /**
     * Creates the routes.
     *
     * @param routes the ip-route(8) arguments of each route, starting with the optional type and the destination.
     */
    TcpRoutes(final List<String> routes) {
        ProcNet.setSysctl("ipv4/tcp_no_metrics_save", "1");
        routes.forEach(this::add);
    }

    /** Adds a route with the current TCP settings, unless it exists. */
    void add(final String route) {
        if (!routes.contains(route)) {
            replace(route, pinnedRoute);
            routes.add(route);
        }
    }

    /**
     * Applies the TCP settings to all routes.
     *
     * @throws TransportException if the kernel rejects them or reports different values afterwards.
     */
    void pin(final TcpRoute requestedRoute) {
        try {
            routes.forEach(route -> replace(route, requestedRoute));
        } catch (final TransportException e) {
            throw new TransportException(
                    e.recoveryAction(),
                    "tcp=" + requestedRoute.text() + " cannot be pinned: " + e.getMessage()
                            + " (available congestion controls: " + availableCongestionControls() + ")",
                    e);
        }
        // Otherwise the cached TCP metrics of earlier connections would initialize the next connection.
        SystemCommand.run("ip tcp_metrics flush all");
        for (final TcpRoute actualRoute : read()) {
            if (!actualRoute.equals(requestedRoute)) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "tcp=" + requestedRoute.text() + " was requested, but the kernel reports "
                                + actualRoute.text());
            }
        }
        pinnedRoute = requestedRoute;
    }

    /** Describes the settings that the kernel has confirmed. Does not block. */
    String text() {
        return pinnedRoute.text();
    }

    /** Reads the settings of each route from the kernel. */
    List<TcpRoute> read() {
        return routes.stream().map(TcpRoutes::read).toList();
    }

    private static TcpRoute read(final String route) {
        final String[] tokens = route.split(" ", -1);
        final String destination = tokens[0].equals("local") ? "table local " + tokens[1] : tokens[0];
        return parse(SystemCommand.runChecked("ip -j route show " + destination));
    }

    static TcpRoute parse(final String json) {
        final Matcher metrics = METRICS.matcher(json);
        if (!metrics.find()) {
            return TcpRoute.SYSTEM;
        }
        final String metricsJson = metrics.group(1);
        final Matcher congestion = CONGESTION.matcher(metricsJson);
        final Matcher rtoMin = RTO_MIN.matcher(metricsJson);
        return new TcpRoute(
                congestion.find() ? congestion.group(1) : "",
                rtoMin.find() ? Long.parseLong(rtoMin.group(1)) : 0,
                QUICK_ACK.matcher(metricsJson).find());
    }

    private static void replace(final String route, final TcpRoute settings) {
        SystemCommand.runChecked(("ip route replace " + route + ' ' + settings.ipRouteArguments()).strip());
    }

    private static String availableCongestionControls() {
        final SystemCommandResult result = SystemCommand.run("sysctl -n " + AVAILABLE_CONGESTION_CONTROL_SYSCTL);
        return result.isSuccess() ? result.output().strip().replace(" ", ", ") : "unknown";
    }
}

package io.fizeau.transports.link.namespace;

import io.fizeau.transports.link.impair.LinkDirection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Manages one tc(8) qdisc per direction on the loopback device: an unlimited HTB root, one class per direction
 * matched by address, and the qdisc below it. Other traffic is unaffected. Stateless.
 */
final class TrafficClasses {
    private static final String UNLIMITED = "100gbit";

    private TrafficClasses() {}

    /** Removes all qdiscs. */
    static void clear() {
        SystemCommand.run("tc qdisc del dev " + Loopback.DEVICE + " root");
    }

    /** Adds the root qdisc. Must precede {@link #add}. */
    static void addRoot() {
        SystemCommand.runChecked("tc qdisc add dev " + Loopback.DEVICE + " root handle 1: htb");
    }

    /**
     * Adds the qdisc of a direction.
     *
     * @param qdisc the tc arguments, such as {@code tbf rate 50mbit ...}.
     */
    static void add(final LinkDirection direction, final String qdisc) {
        commands(direction, qdisc).forEach(SystemCommand::runChecked);
    }

    static List<String> commands(final LinkDirection direction, final String qdisc) {
        final String classMinorId = classMinorId(direction);
        final String addArguments = " add dev " + Loopback.DEVICE + " parent 1:";
        return List.of(
                "tc class" + addArguments + " classid 1:" + classMinorId + " htb rate " + UNLIMITED,
                "tc qdisc" + addArguments + classMinorId + " handle " + classMinorId + ": " + qdisc,
                "tc filter" + addArguments + " protocol ip u32 match ip src " + Loopback.source(direction)
                        + "/32 match ip dst " + Loopback.destination(direction) + "/32 flowid 1:" + classMinorId);
    }

    /** Returns the number of packets dropped by a direction's qdisc, or 0 if there is none. */
    static long drops(final LinkDirection direction) {
        return drops(SystemCommand.runChecked("tc -s -j qdisc show dev " + Loopback.DEVICE), direction);
    }

    static long drops(final String json, final LinkDirection direction) {
        final Matcher matcher = Pattern.compile("\"handle\":\"" + classMinorId(direction) + ":\".*?\"drops\":(\\d+)")
                .matcher(json);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }

    private static String classMinorId(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? "10" : "20";
    }
}

package io.fizeau.transports.link.namespace;

import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PathImpairment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the nftables rules for a loss schedule: one chain per direction, which looks up a packet counter in a map
 * of indices to drop. Packets are dropped at the input hook, because a drop at the output hook would be reported to the
 * sender. Stateless.
 */
final class NftRules {
    /**
     * The maximum number of lost packets per schedule. This is enough for any fork that measures loss, and still loads
     * in under a second.
     */
    private static final int MAX_LOST_PACKETS = 20_000;

    private static final int MIN_PERIOD_PACKETS = 20_000;
    private static final int MAX_PERIOD_PACKETS = 1_000_000;

    /**
     * The number of map elements per nft transaction. An element takes about 100 bytes of the default 208 KiB socket
     * buffer.
     */
    private static final int ELEMENTS_PER_TRANSACTION = 1000;

    /** The chains and counters of a direction. */
    private static final String DIRECTION_TEMPLATE = """
             counter seen_NAME { }
             counter lost_NAME { }
             counter dark_NAME { }
             chain drop_NAME {
              counter name lost_NAME drop
             }
             chain blackout_NAME {
             }
            MAP chain way_NAME {
              counter name seen_NAME
            LOOK_UP  jump blackout_NAME
             }
            """;

    private static final String MAP_TEMPLATE = " map schedule_NAME {\n  typeof INDEX : verdict\n }\n";

    private NftRules() {}

    /** Returns the number of packets after which the loss schedule repeats. */
    static int periodPackets(final PathImpairment pathImpairment) {
        final double targetPeriod =
                MAX_LOST_PACKETS / Math.max(pathImpairment.loss().ratio(), 1e-9);
        final long dropListEnd = pathImpairment.drops().isEmpty()
                ? 0
                : pathImpairment.drops().get(pathImpairment.drops().size() - 1) + 1;
        return (int) Math.min(
                MAX_PERIOD_PACKETS, Math.max((double) Math.max(MIN_PERIOD_PACKETS, dropListEnd), targetPeriod));
    }

    /**
     * Returns the nft scripts that replace the current rules, in load order. They are split because a transaction must
     * fit into the socket send buffer, which an unprivileged user cannot grow beyond the system limit.
     */
    static List<String> scripts(final Impairment impairment) {
        final List<String> scripts = new ArrayList<>();
        scripts.add(rules(impairment));
        for (final LinkDirection direction : LinkDirection.values()) {
            final int[] lostIndices = lostIndices(impairment, direction);
            for (int fromIndex = 0; fromIndex < lostIndices.length; fromIndex += ELEMENTS_PER_TRANSACTION) {
                scripts.add(elements(
                        direction,
                        lostIndices,
                        fromIndex,
                        Math.min(lostIndices.length, fromIndex + ELEMENTS_PER_TRANSACTION)));
            }
        }
        return scripts;
    }

    private static String rules(final Impairment impairment) {
        final StringBuilder directionRules = new StringBuilder();
        final StringBuilder inputRules = new StringBuilder();
        for (final LinkDirection direction : LinkDirection.values()) {
            final boolean isLossy = lostIndices(impairment, direction).length > 0;
            final String index = "numgen inc mod " + periodPackets(impairment.direction(direction));
            directionRules.append(DIRECTION_TEMPLATE
                    .replace("MAP", isLossy ? MAP_TEMPLATE.replace("INDEX", index) : "")
                    .replace("LOOK_UP", isLossy ? "  " + index + " vmap @schedule_NAME\n" : "")
                    .replace("NAME", name(direction)));
            inputRules.append("  ip saddr " + Loopback.source(direction) + " ip daddr "
                    + Loopback.destination(direction) + " jump way_" + name(direction) + "\n");
        }
        return "table ip fizeau\ndelete table ip fizeau\ntable ip fizeau {\n" + directionRules
                + " chain input {\n  type filter hook input priority 0; policy accept;\n" + inputRules + " }\n}\n";
    }

    private static String elements(
            final LinkDirection direction, final int[] lostIndices, final int fromIndex, final int toIndex) {
        final String name = name(direction);
        return Arrays.stream(lostIndices, fromIndex, toIndex)
                .mapToObj(index -> index + " : jump drop_" + name)
                .collect(Collectors.joining(", ", "add element ip fizeau schedule_" + name + " { ", " }\n"));
    }

    private static int[] lostIndices(final Impairment impairment, final LinkDirection direction) {
        return impairment.lostIndices(direction, periodPackets(impairment.direction(direction)));
    }

    static String startBlackoutScript() {
        return forEachDirection("add rule ip fizeau blackout_NAME counter name dark_NAME drop\n");
    }

    static String endBlackoutScript() {
        return forEachDirection("flush chain ip fizeau blackout_NAME\n");
    }

    private static String forEachDirection(final String script) {
        return Stream.of(LinkDirection.values())
                .map(direction -> script.replace("NAME", name(direction)))
                .collect(Collectors.joining());
    }

    /** Parses a counter's packet count from the output of {@code nft -j list counters}. */
    static long counter(final String countersJson, final String counter, final LinkDirection direction) {
        final Matcher matcher = Pattern.compile(
                        "\"name\": \"" + counter + '_' + name(direction) + "\"[^}]*\"packets\": (\\d+)")
                .matcher(countersJson);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }

    private static String name(final LinkDirection direction) {
        return direction.name().toLowerCase(Locale.ROOT);
    }
}

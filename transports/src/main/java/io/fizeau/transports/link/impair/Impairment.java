package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network impairment: the settings of both directions and the random seed. Immutable.
 *
 * <p>The text form is a colon-separated list of parameters, such as {@code loss=1%:burst=4:delay=5ms:seed=42}; {@code none} means no
 * impairment. A parameter applies to both directions, unless it has the prefix {@code up.} (to the server) or {@code down.} (to the
 * client). Commas are not allowed, because JMH splits parameter values at them.
 *
 * <table>
 * <caption>Parameters</caption>
 * <tr><td>{@code loss=1%}</td><td>independent random loss, in steps of 0.0001%</td></tr>
 * <tr><td>{@code burst=4}, {@code burst=4ms}</td><td>with loss: the mean burst length in packets or time</td></tr>
 * <tr><td>{@code gilbert=0.0025/0.25}</td><td>Gilbert model: good-to-bad and bad-to-good probabilities</td></tr>
 * <tr><td>{@code drops=3;17;90}</td><td>zero-based indices of packets to drop</td></tr>
 * <tr><td>{@code blackout=2s+300ms}</td><td>total loss for 300 ms, from 2 s after the first packet; separate several with {@code ;}</td></tr>
 * <tr><td>{@code delay=5ms}</td><td>one-way delay</td></tr>
 * <tr><td>{@code jitter=1ms}</td><td>uniform delay variation of plus or minus this value, without reordering</td></tr>
 * <tr><td>{@code reorder=1%}</td><td>fraction of reordered packets</td></tr>
 * <tr><td>{@code distance=2}</td><td>with reorder: the reordering distance in packets</td></tr>
 * <tr><td>{@code hold=10ms}</td><td>with reorder: the maximum extra delay of a reordered packet</td></tr>
 * <tr><td>{@code duplicate=0.1%}</td><td>fraction of duplicated packets</td></tr>
 * <tr><td>{@code corrupt=0.01%}</td><td>fraction of packets with one flipped bit</td></tr>
 * <tr><td>{@code rate=50mbit}</td><td>rate limit in bits per second</td></tr>
 * <tr><td>{@code rate=10mbit/2s;1mbit/2s}</td><td>steps of the rate, which repeat</td></tr>
 * <tr><td>{@code rate=@lte.trace}</td><td>a capacity trace, which repeats; see {@link CapacityTraces}</td></tr>
 * <tr><td>{@code queue=64k}</td><td>with rate: the size of the queue in bytes</td></tr>
 * <tr><td>{@code aqm=codel}</td><td>with rate: CoDel manages the queue, which is otherwise drop-tail</td></tr>
 * <tr><td>{@code target=5ms}, {@code interval=100ms}</td><td>with aqm: the parameters of CoDel</td></tr>
 * <tr><td>{@code police=100k}</td><td>with rate: a token bucket of this size replaces the queue</td></tr>
 * <tr><td>{@code pairs=0-1/1ms;0-2/5ms}</td><td>one-way delays between pairs of cluster nodes</td></tr>
 * <tr><td>{@code seed=42}</td><td>random seed</td></tr>
 * </table>
 *
 * <p>Traffic between cluster nodes uses the to-server settings, except for the delays in {@code pairs}.
 *
 * @param toServer the settings from client to server.
 * @param toClient the settings from server to client.
 * @param seed the seed; {@link #DEFAULT_SEED} if none was given.
 * @param isSeeded whether the seed is explicit and therefore appears in the text form.
 * @param pairs the delay overrides between cluster nodes.
 */
public record Impairment(
        PathImpairment toServer, PathImpairment toClient, long seed, boolean isSeeded, List<NodePairDelay> pairs) {
    /** The seed used if none is given. */
    public static final long DEFAULT_SEED = 42;

    /** The suffix of the errors of {@link #parse}, which lists the parameters. */
    public static final String SYNTAX_HINT = ImpairmentParameter.KNOWN_PARAMETERS_HINT;

    /** No impairment. */
    public static final Impairment NONE =
            new Impairment(PathImpairment.NONE, PathImpairment.NONE, DEFAULT_SEED, false, List.of());

    /** Copies the list. */
    public Impairment {
        pairs = List.copyOf(pairs);
    }

    /** Returns an impairment with the default seed. */
    public static Impairment of(final PathImpairment toServer, final PathImpairment toClient) {
        return new Impairment(toServer, toClient, DEFAULT_SEED, false, List.of());
    }

    /**
     * Parses the text form. Blocks while it reads a trace for the first time.
     *
     * @throws TransportException with {@code RecoveryAction.ABORT} if the text is invalid. The one-line message states
     *     the parameter, its value, the limit and the known parameters.
     */
    public static Impairment parse(final String text) {
        return ImpairmentParser.parse(text);
    }

    /**
     * Returns the canonical text form, which round-trips through {@link #parse} and is the same for equal impairments.
     */
    public String text() {
        return ImpairmentFormatter.format(this);
    }

    /**
     * Returns a copy with another seed.
     *
     * @param newSeed a well-mixed seed. With independent loss, seeds that differ in few bits lose almost the same
     *     packets.
     */
    public Impairment withSeed(final long newSeed) {
        return new Impairment(toServer, toClient, newSeed, true, pairs);
    }

    /** Returns a copy without loss, drops and blackouts. */
    public Impairment withoutLoss() {
        return new Impairment(toServer.withoutLoss(), toClient.withoutLoss(), seed, isSeeded, pairs);
    }

    /**
     * Returns a copy with more jitter towards the client.
     *
     * @param minJitterNs the least jitter. A greater one is kept, and none exceeds that direction's delay.
     */
    public Impairment withMinJitterToClient(final long minJitterNs) {
        return new Impairment(
                toServer, toClient.withJitter(Math.max(toClient.jitterNs(), minJitterNs)), seed, isSeeded, pairs);
    }

    /** Returns whether packets are unaffected, regardless of the seed. */
    public boolean isNone() {
        return toServer.isNone() && toClient.isNone() && pairs.isEmpty();
    }

    /** Returns the changing rates of both directions: none, one or two. */
    public List<RateSchedule> changingRates() {
        return Stream.of(toServer, toClient)
                .flatMap(path -> path.changingRate().stream())
                .toList();
    }

    /** Returns the settings of one direction. */
    public PathImpairment direction(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? toServer : toClient;
    }

    /** Creates the path that applies this impairment to one direction. */
    public ImpairedPath newPath(final LinkDirection direction, final PathLimits limits) {
        return new ImpairedPath(direction(direction), direction.seed(seed), limits);
    }

    /**
     * Creates the path between two cluster nodes.
     *
     * @param senderId the zero-based ID of the sender.
     * @param receiverId the zero-based ID of the receiver.
     */
    public ImpairedPath newPath(final int senderId, final int receiverId, final PathLimits limits) {
        return new ImpairedPath(
                impairmentBetween(senderId, receiverId),
                SplitMix64.mix(seed ^ (senderId + 1L) << Short.SIZE ^ (receiverId + 1L)),
                limits);
    }

    private PathImpairment impairmentBetween(final int senderId, final int receiverId) {
        return pairs.stream()
                .filter(pair -> pair.connects(senderId, receiverId))
                .findFirst()
                .map(pair -> toServer.withDelay(pair.delayNs()))
                .orElse(toServer);
    }

    /**
     * Returns the ascending zero-based indices of the packets that the loss model and the drop list would drop, for
     * links that precompute their losses.
     *
     * @param packetCount the number of packets to evaluate, starting at index 0.
     * @throws TransportException if the loss depends on arrival times (time-based bursts).
     */
    public int[] lostIndices(final LinkDirection direction, final int packetCount) {
        return LossProcess.lostIndices(direction(direction), direction.seed(seed), packetCount);
    }

    @Override
    public String toString() {
        return text();
    }

    /** Splits the text form into parameters per direction, which {@link PathImpairmentParser} interprets. */
    private static final class ImpairmentParser {
        private ImpairmentParser() {}

        static Impairment parse(final String text) {
            if (text.indexOf(',') >= 0) {
                throw invalid(text, "has a comma: separate parameters with ':' and list items with ';'");
            }
            final Map<String, ImpairmentParameter> toServerParameters = new HashMap<>();
            final Map<String, ImpairmentParameter> toClientParameters = new HashMap<>();
            ImpairmentParameter seed = null;
            List<NodePairDelay> pairs = List.of();
            boolean isNone = false;
            for (final String part : text.split(":", -1)) {
                if (part.equals(ImpairmentFormatter.NONE)) {
                    isNone = true;
                    continue;
                }
                final ImpairmentParameter parameter = parseParameter(text, part);
                if (parameter.name().equals(ImpairmentFormatter.SEED)) {
                    if (seed != null) {
                        throw parameter.invalid("conflicts with " + seed + ": specify it once");
                    }
                    seed = parameter;
                } else if (parameter.name().equals(ImpairmentFormatter.PAIRS)) {
                    pairs = NodePairDelay.parse(parameter);
                } else {
                    put(parameter, toServerParameters, toClientParameters);
                }
            }
            if (isNone && !(toServerParameters.isEmpty() && toClientParameters.isEmpty() && pairs.isEmpty())) {
                throw invalid(text, "combines none with other parameters");
            }
            return new Impairment(
                    PathImpairmentParser.parse(toServerParameters),
                    PathImpairmentParser.parse(toClientParameters),
                    seed == null ? Impairment.DEFAULT_SEED : parseSeed(seed),
                    seed != null,
                    pairs);
        }

        private static ImpairmentParameter parseParameter(final String text, final String part) {
            final int equalsIndex = part.indexOf('=');
            if (equalsIndex < 0) {
                throw invalid(text, "has '" + part + "', which is not a name=value pair such as loss=1%");
            }
            return new ImpairmentParameter(part.substring(0, equalsIndex), part.substring(equalsIndex + 1));
        }

        private static void put(
                final ImpairmentParameter parameter,
                final Map<String, ImpairmentParameter> toServerParameters,
                final Map<String, ImpairmentParameter> toClientParameters) {
            final String prefixedName = parameter.name();
            final boolean isUp = prefixedName.startsWith(LinkDirection.TO_SERVER.prefix());
            final boolean isDown = prefixedName.startsWith(LinkDirection.TO_CLIENT.prefix());
            final String name = isUp || isDown ? prefixedName.substring(prefixedName.indexOf('.') + 1) : prefixedName;
            if (!ImpairmentParameter.PARAMETER_NAMES.contains(name)) {
                throw parameter.invalid("is an unknown parameter" + SYNTAX_HINT);
            }
            if (!isDown) {
                putOnce(toServerParameters, name, parameter);
            }
            if (!isUp) {
                putOnce(toClientParameters, name, parameter);
            }
        }

        private static void putOnce(
                final Map<String, ImpairmentParameter> parameters,
                final String name,
                final ImpairmentParameter parameter) {
            final @Nullable ImpairmentParameter previous = parameters.put(name, parameter);
            if (previous != null) {
                throw parameter.invalid("conflicts with " + previous + ": specify " + name + " once per direction");
            }
        }

        private static long parseSeed(final ImpairmentParameter parseSeed) {
            try {
                return Long.parseLong(parseSeed.value());
            } catch (final NumberFormatException e) {
                throw parseSeed.invalid("must be an integer from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE, e);
            }
        }

        private static TransportException invalid(final String text, final String reason) {
            return TransportException.badRequest(
                    "impairment '" + text + "' " + reason + ImpairmentParameter.KNOWN_PARAMETERS_HINT);
        }
    }
}

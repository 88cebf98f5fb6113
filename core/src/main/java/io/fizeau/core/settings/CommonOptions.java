package io.fizeau.core.settings;

import java.util.List;
import java.util.OptionalInt;

/** The options that every transport has. What they mean is fixed here, so that a spec string reads the same for all. */
public final class CommonOptions {
    /** Whose threads do the work. */
    public static final Option<DrivingChoice> DRIVING = Option.choice(
            "driving",
            DrivingChoice.class,
            DrivingChoice.AUTO,
            "whose threads do the work: the caller's, the transport's own, or auto (the caller's where offered)");

    /** Whether messages may be held back to travel together. */
    public static final Option<Sends> SENDS = Option.choice(
            "sends", Sends.class, Sends.EACH, "let each message leave at once, or gather them until a flush");

    /** How the transport's own threads wait. */
    public static final Option<Idle> IDLE = Option.choice(
            "idle", Idle.class, Idle.BACKOFF, "how the transport's own threads wait when there is nothing to do");

    /** The batch size. Datagram and HTTP transports apply it only if it is given: see {@link #requestedBatchBytes}. */
    public static final Option<Integer> GATHER_BYTES = Option.bytes(
            "gatherBytes",
            64 << 10,
            1 << 10,
            16 << 20,
            "with sends=gathered, the batch size of a write; if given, also of a datagram or HTTP request");

    /** How much data should be in flight on the path, for transports with a static flow control window. */
    public static final Option<Integer> PATH_BYTES = Option.bytes(
            "pathBytes",
            0,
            0,
            1 << 30,
            "bandwidth-delay product of the path plus headroom, 0 if unknown; the default window of aeron-udp");

    private static final List<Option<?>> ALL = List.of(DRIVING, SENDS, GATHER_BYTES, PATH_BYTES, IDLE);

    private CommonOptions() {}

    /** Returns the batch size in bytes, or 0 if each message is sent at once. */
    public static int batchBytes(final Settings settings) {
        return settings.get(SENDS) == Sends.GATHERED ? settings.get(GATHER_BYTES) : 0;
    }

    /** Returns the batch size in bytes if messages are batched and the spec states a size, otherwise empty. */
    public static OptionalInt requestedBatchBytes(final Settings settings) {
        return settings.get(SENDS) == Sends.GATHERED && settings.isGiven(GATHER_BYTES)
                ? OptionalInt.of(settings.get(GATHER_BYTES))
                : OptionalInt.empty();
    }

    /**
     * All of them.
     *
     * @return an unmodifiable list, in the order in which they are shown.
     */
    public static List<Option<?>> all() {
        return ALL;
    }
}

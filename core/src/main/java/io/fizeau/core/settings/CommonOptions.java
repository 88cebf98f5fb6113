package io.fizeau.core.settings;

import java.util.List;
import java.util.OptionalInt;

/** The options that every transport accepts, with the same meaning for all. */
public final class CommonOptions {
    /** The threading mode. */
    public static final Option<ThreadingChoice> THREADING = Option.choice(
            "threading",
            ThreadingChoice.class,
            ThreadingChoice.AUTO,
            "threading mode: caller-driven, internal threads, or auto (caller-driven if supported)");

    /** The send mode, which controls batching. */
    public static final Option<SendMode> SENDS = Option.choice(
            "sends", SendMode.class, SendMode.EACH, "send each message immediately, or batch messages until a flush");

    /** The idle strategy of internal threads. If it is explicit, it also applies to a harness's thread that polls the transport. */
    public static final Option<IdleMode> IDLE = Option.choice(
                    "idle",
                    IdleMode.class,
                    IdleMode.BACKOFF,
                    "idle strategy of the transport's internal threads; if set explicitly, also of the harness's polling threads")
            .differingWhenUnset();

    /**
     * The batch size. Datagram transports apply it only if it is set explicitly: see
     * {@link #requestedBatchBytes}.
     */
    public static final Option<Integer> BATCH_BYTES = Option.bytes(
                    "batchBytes",
                    64 << 10,
                    1 << 10,
                    16 << 20,
                    "with sends=batched, the maximum size of a batched write; if set explicitly, it also limits a datagram")
            .relieving(Relief.SYSTEM_CALLS);

    /** The bandwidth-delay product of the {@link PathCapacity}. */
    public static final Option<Integer> PATH_BYTES = Option.bytes(
            "pathBytes",
            0,
            0,
            1 << 30,
            "bandwidth-delay product of the path, 0 if unknown; transports size their windows from it");

    /** The queue of the {@link PathCapacity}. */
    public static final Option<Integer> PATH_QUEUE = Option.bytes(
            "pathQueue", 0, 0, 1 << 30, "with pathBytes, the capacity of the bottleneck's queue, 0 if unknown");

    private static final List<Option<?>> ALL = List.of(THREADING, SENDS, BATCH_BYTES, PATH_BYTES, PATH_QUEUE, IDLE);

    private CommonOptions() {}

    /** Returns the batch size in bytes, or 0 if each message is sent at once. */
    public static int batchBytes(final Settings settings) {
        return settings.get(SENDS) == SendMode.BATCHED ? settings.get(BATCH_BYTES) : 0;
    }

    /** Returns the batch size in bytes if messages are batched and the spec states a size, otherwise empty. */
    public static OptionalInt requestedBatchBytes(final Settings settings) {
        return settings.get(SENDS) == SendMode.BATCHED && settings.isExplicit(BATCH_BYTES)
                ? OptionalInt.of(settings.get(BATCH_BYTES))
                : OptionalInt.empty();
    }

    /** Returns an unmodifiable list of the common options in display order. */
    public static List<Option<?>> all() {
        return ALL;
    }
}

package io.fizeau.transports.aeron;

import io.aeron.CommonContext;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.Settings;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;

/**
 * Sizes Aeron's log buffers for a known load. The default of {@code termLength} suits many connections. But a publisher can be
 * only half a term ahead of the driver's conductor, so a single busy connection would often be back-pressured. Immutable.
 *
 * @param spaceBytes the size of the file system that holds the log buffers.
 * @param isOverEmulatedLink whether a link limits the rate, so that the terms need only hold the window and the messages.
 */
public record LogBufferSizing(long spaceBytes, boolean isOverEmulatedLink) {
    /** The forks of the compared rows exist at the same time, so long terms may take only this part of the space. */
    private static final int FORKS_PER_FILE_SYSTEM = 8;

    /** The limit for terms that a long message needs. It also applies on a disk, whose mapped pages take memory too. */
    private static final long MAX_TOTAL_BYTES = 2L << 30;

    /** The publisher's connection, and the log buffer that all subscribers of an IPC group share. */
    private static final int SHARED_GROUP_CONNECTIONS = 2;

    /** Returns the sizing for the embedded drivers of this host. */
    public static LogBufferSizing ofThisHost(final boolean isOverEmulatedLink) {
        return new LogBufferSizing(DriverDirectories.parent().toFile().getTotalSpace(), isOverEmulatedLink);
    }

    /** Returns a sizing that also fits the space of a peer's host, whose log buffers have the same length. */
    public LogBufferSizing within(final long peerSpaceBytes) {
        return new LogBufferSizing(Math.min(spaceBytes, peerSpaceBytes), isOverEmulatedLink);
    }

    /** Returns the spec with {@code termLength}, or unchanged if {@link #termBytes} is empty. */
    public TransportSpec sizedSpec(
            final ConfiguredTransport transport, final int messageBytes, final int connectionCount) {
        return withTerms(transport, termBytes(transport, messageBytes, connectionCount));
    }

    /**
     * Returns the spec with Aeron's default term length for one connection, as far as the space allows. With sparse files, that
     * length decides how many of the first messages take a page fault, whatever their size and rate.
     */
    public TransportSpec defaultSpec(final ConfiguredTransport transport, final int messageBytes) {
        return withTerms(transport, termBytes(transport, messageBytes, 1, AeronTransport::defaultTermBytes));
    }

    private static TransportSpec withTerms(final ConfiguredTransport transport, final OptionalInt termBytes) {
        return termBytes.isPresent()
                ? transport.spec().with(AeronTransport.TERM_LENGTH.name(), Integer.toString(termBytes.getAsInt()))
                : transport.spec();
    }

    /** Returns the max message length of a transport with one connection, whose terms are sized for a message. */
    public int maxMessageBytes(final ConfiguredTransport transport, final int messageBytes) {
        final OptionalInt termBytes = termBytes(transport, messageBytes, 1);
        return termBytes.isPresent()
                ? maxMessageBytesWith(transport, termBytes.getAsInt())
                : transport.guarantees().maxMessageBytes();
    }

    /** Returns whether one connection would get longer terms in a larger file system. */
    public boolean lacksSpace(final ConfiguredTransport transport, final int messageBytes) {
        return !termBytes(transport, messageBytes, 1)
                .equals(new LogBufferSizing(Long.MAX_VALUE, isOverEmulatedLink).termBytes(transport, messageBytes, 1));
    }

    /**
     * Returns the spec with Aeron's default of sparse files, unless it sets that parameter or is not Aeron's. A connection for one
     * message would spend most of its life on touching pages that it never uses.
     */
    public static TransportSpec withSparseFiles(final ConfiguredTransport transport) {
        return transport.transport() instanceof AeronTransport ? withSparseFiles(transport.spec()) : transport.spec();
    }

    /** Returns whether a spec turns sparse files off, so that a log buffer takes all its space at once. */
    public static boolean forbidsSparseFiles(final TransportSpec spec) {
        return ChannelParameters.value(
                        spec.transport().options().getOrDefault(ChannelParameters.OPTION.name(), ""),
                        CommonContext.SPARSE_PARAM_NAME)
                .filter(value -> !Boolean.parseBoolean(value))
                .isPresent();
    }

    /** Returns {@link #withSparseFiles(ConfiguredTransport)} for a spec of Aeron. */
    public static TransportSpec withSparseFiles(final TransportSpec spec) {
        final String option = ChannelParameters.OPTION.name();
        final String parameters = spec.transport().options().getOrDefault(option, "");
        return ChannelParameters.value(parameters, CommonContext.SPARSE_PARAM_NAME)
                        .isPresent()
                ? spec
                : spec.with(
                        option,
                        (parameters.isEmpty() ? "" : parameters + '|') + CommonContext.SPARSE_PARAM_NAME + "=true");
    }

    /**
     * Returns the term length, or empty if the transport is not Aeron or its spec sets one. The connections share the length that a
     * single one would get, because they also share the load.
     *
     * @param messageBytes the length of the largest message.
     */
    OptionalInt termBytes(final ConfiguredTransport transport, final int messageBytes, final int connectionCount) {
        return termBytes(
                transport,
                messageBytes,
                connectionCount,
                aeron -> isOverEmulatedLink ? 0 : aeron.preferredTermBytes(messageBytes));
    }

    private OptionalInt termBytes(
            final ConfiguredTransport transport,
            final int messageBytes,
            final int connectionCount,
            final ToIntFunction<AeronTransport> sharedBytes) {
        final Settings settings = transport.settings();
        if (!(transport.transport() instanceof AeronTransport aeron) || setsTermLength(settings)) {
            return OptionalInt.empty();
        }
        final int count = aeron.mappedBytesPerClient(settings) == 0
                ? Math.min(connectionCount, SHARED_GROUP_CONNECTIONS)
                : connectionCount;
        final long logCount = (long) count * aeron.logsPerConnection();
        final int preferredBytes = sharedBytes.applyAsInt(aeron) / count;
        int termBytes = aeron.resolve(settings).get(AeronTransport.TERM_LENGTH);
        while (termBytes <= preferredBytes / 2
                && logCount * LogBufferSpace.logBufferBytes(2 * termBytes) <= spaceBytes / FORKS_PER_FILE_SYSTEM) {
            termBytes *= 2;
        }
        final long maxLogBytes = Math.min(spaceBytes / 2, MAX_TOTAL_BYTES) / logCount;
        for (int bytes = termBytes; LogBufferSpace.logBufferBytes(bytes) <= maxLogBytes; bytes *= 2) {
            if (maxMessageBytesWith(transport, bytes) >= messageBytes) {
                return OptionalInt.of(bytes);
            }
        }
        return OptionalInt.of(termBytes);
    }

    private static boolean setsTermLength(final Settings settings) {
        return settings.isExplicit(AeronTransport.TERM_LENGTH)
                || ChannelParameters.value(settings.get(ChannelParameters.OPTION), CommonContext.TERM_LENGTH_PARAM_NAME)
                        .isPresent();
    }

    /** Asks the whole stack, because a layer adds its header to a message. */
    private static int maxMessageBytesWith(final ConfiguredTransport transport, final int termBytes) {
        return transport
                .withSettings(transport.settings().with(AeronTransport.TERM_LENGTH, Integer.toString(termBytes)))
                .guarantees()
                .maxMessageBytes();
    }
}

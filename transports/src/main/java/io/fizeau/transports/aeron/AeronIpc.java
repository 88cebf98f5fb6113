package io.fizeau.transports.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.aeron.AeronNode.NodeConfig;
import io.fizeau.transports.aeron.Medium.Target;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Aeron in shared memory. The listening node embeds a driver, with one thread that backs off, because the driver touches no
 * message; connecting nodes join it by its directory, which is part of the listener's address.
 */
public final class AeronIpc extends AeronTransport {
    private static final int LARGEST_MTU = 65_504;
    private static final Option<Integer> MTU = Option.bytes(
            "mtu",
            LARGEST_MTU,
            64,
            LARGEST_MTU,
            "longest fragment, a multiple of 32, at most an eighth of term; a longer message is copied together");

    // Only UDP has windows and sockets; an IPC driver is configured with what suffices for none.
    private static final int UNUSED_BYTES = 128 << 10;

    /** Makes the provider; it holds nothing. */
    public AeronIpc() {
        super(
                "aeron-ipc",
                "Aeron in shared memory, by the media driver of the listening end or an external one",
                new IpcMedium(),
                DIR,
                THREADING,
                DRIVER_IDLE,
                MTU,
                TERM,
                ChannelParameters.OPTION,
                LIVENESS,
                CONNECT_TIMEOUT);
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return IpcMedium.ANY_STREAM;
    }

    @Override
    Settings resolve(final Settings given) {
        final Settings settings = ChannelParameters.resolve(
                given, Map.of("mtu", MTU, "term-length", TERM), Set.of("alias", "linger", "pub-wnd", "sparse"));
        return resolveDriver(settings, ThreadingMode.SHARED)
                .withDefault(MTU, Math.min(LARGEST_MTU, settings.get(TERM) / DriverConfig.TERM_TO_MESSAGE));
    }

    @Override
    NodeConfig config(final Settings settings) {
        return nodeConfig(settings, ThreadingMode.SHARED, settings.get(MTU), UNUSED_BYTES, UNUSED_BYTES, "");
    }

    /**
     * Shared memory: {@code aeron:ipc#stream}, or {@code aeron:ipc?dir=/dev/shm/some-driver#stream}, where the directory says by
     * which driver the stream is reached. Aeron knows no such parameter; it never sees it.
     */
    private static final class IpcMedium implements Medium {
        private static final String FORMS = "aeron-ipc: write aeron:ipc#stream or aeron:ipc?dir=/path/of/driver#stream";
        /** Listening here means: at any free stream. */
        static final Channel ANY_STREAM = new Channel(CommonContext.IPC_CHANNEL, 0);

        private static final String DIRECTORY = "dir";

        @Override
        public boolean joinsDriverOfListener() {
            return true;
        }

        @Override
        public Target target(final Address address) {
            if (!(address instanceof Channel channel)) {
                throw Medium.notOurs(address, FORMS, null);
            }
            try {
                final ChannelUri uri = ChannelUri.parse(channel.uri());
                final String directory = uri.get(DIRECTORY);
                uri.remove(DIRECTORY);
                if (!CommonContext.IPC_CHANNEL.equals(uri.toString())) {
                    throw Medium.notOurs(address, FORMS, null);
                }
                return new Target(address, directory == null ? null : Path.of(directory), "", channel.streamId());
            } catch (final IllegalArgumentException e) {
                throw Medium.notOurs(address, FORMS, e);
            }
        }

        @Override
        public String channel(final Target target) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public Address listenerAddress(
                final Target target, final String resolvedEndpoint, final Path directory, final int streamId) {
            return new Channel(CommonContext.IPC_CHANNEL + '?' + DIRECTORY + '=' + directory, streamId);
        }

        @Override
        public String wayBack(final Target target) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public String answer(final String sourceIdentity, final int port) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public Address peer(final String sourceIdentity, final int streamId) {
            return new Channel(CommonContext.IPC_CHANNEL, streamId);
        }
    }
}

package io.fizeau.transports.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Aeron IPC over shared memory. The server node embeds a media driver with one thread and a backoff idle strategy,
 * because IPC messages bypass the driver. Clients connect to that driver through its directory, which is part of the
 * listener's address.
 */
public final class AeronIpc extends AeronTransport {
    private static final int MAX_MTU_BYTES = 65_504;
    private static final Option<Integer> MTU = StandardOptions.mtu(MAX_MTU_BYTES, 64, MAX_MTU_BYTES);
    private static final Option<IpcGroupMode> GROUP = Option.choice(
            "group",
            IpcGroupMode.class,
            IpcGroupMode.NONE,
            "group send of the suite fanout: one publication that all subscribers share");

    // IPC has no receiver window or socket buffers, but the driver configuration needs valid values.
    private static final int PLACEHOLDER_BUFFER_BYTES = 128 << 10;

    /** Messages up to this length fill a term so slowly that a shorter one suffices, which takes less time to pre-touch. */
    private static final int SMALL_MESSAGE_BYTES = 64;

    private static final int SMALL_MESSAGE_TERM_BYTES = 16 << 20;

    /** Creates the transport. Called by the service loader. */
    public AeronIpc() {
        super(
                "aeron-ipc",
                "Aeron IPC over shared memory, with the server's embedded media driver or an external one",
                new IpcMedium(),
                DIR,
                DRIVER_THREADING,
                DRIVER_IDLE,
                MTU,
                TERM_LENGTH,
                GROUP,
                ChannelParameters.OPTION,
                LIVENESS,
                StandardOptions.CONNECT_TIMEOUT);
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return IpcMedium.ANY_STREAM;
    }

    @Override
    Settings resolve(final Settings requestedSettings) {
        final Settings settings = ChannelParameters.resolve(
                requestedSettings,
                Map.of("mtu", MTU, "term-length", TERM_LENGTH),
                Set.of("alias", "linger", "pub-wnd", "sparse"));
        return resolveDriver(settings, ThreadingMode.SHARED)
                .withDefault(
                        MTU, Math.min(MAX_MTU_BYTES, settings.get(TERM_LENGTH) / DriverConfig.TERM_TO_MESSAGE_RATIO));
    }

    @Override
    int preferredTermBytes(final int messageBytes) {
        return messageBytes <= SMALL_MESSAGE_BYTES ? SMALL_MESSAGE_TERM_BYTES : defaultTermBytes();
    }

    @Override
    int defaultTermBytes() {
        return Configuration.TERM_BUFFER_IPC_LENGTH_DEFAULT;
    }

    @Override
    AeronNodeConfig config(final Settings settings) {
        return nodeConfig(
                settings,
                ThreadingMode.SHARED,
                settings.get(MTU),
                PLACEHOLDER_BUFFER_BYTES,
                0,
                PLACEHOLDER_BUFFER_BYTES,
                PLACEHOLDER_BUFFER_BYTES,
                "");
    }

    @Override
    Optional<GroupChannels> groupChannels(final Settings settings) {
        return settings.get(GROUP) == IpcGroupMode.SHARED
                ? Optional.of(new GroupChannels.SharedIpc())
                : Optional.empty();
    }

    private enum IpcGroupMode {
        NONE,
        SHARED
    }

    /**
     * The IPC medium. Addresses are {@code aeron:ipc#stream} or {@code aeron:ipc?dir=/dev/shm/some-driver#stream}. The
     * {@code dir} parameter selects the media driver. It is specific to Fizeau and is not passed to Aeron.
     */
    private static final class IpcMedium implements AeronMedium {
        private static final String ADDRESS_FORMS =
                "aeron-ipc: write aeron:ipc#stream or aeron:ipc?dir=/path/of/driver#stream";
        /** A listen address that selects an unused stream ID. */
        static final Channel ANY_STREAM = new Channel(CommonContext.IPC_CHANNEL, 0);

        private static final String DIRECTORY_PARAM = "dir";

        @Override
        public boolean sharesServerDriver() {
            return true;
        }

        @Override
        public AeronTarget parseAddress(final Address address) {
            if (!(address instanceof Channel channel)) {
                throw AeronMedium.unsupportedAddress(address, ADDRESS_FORMS, null);
            }
            try {
                final ChannelUri uri = ChannelUri.parse(channel.uri());
                final String directory = uri.get(DIRECTORY_PARAM);
                uri.remove(DIRECTORY_PARAM);
                if (!CommonContext.IPC_CHANNEL.equals(uri.toString())) {
                    throw AeronMedium.unsupportedAddress(address, ADDRESS_FORMS, null);
                }
                return new AeronTarget(address, directory == null ? null : Path.of(directory), "", channel.streamId());
            } catch (final IllegalArgumentException e) {
                throw AeronMedium.unsupportedAddress(address, ADDRESS_FORMS, e);
            }
        }

        @Override
        public String channel(final AeronTarget target) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public Address listenerAddress(
                final AeronTarget target, final String resolvedEndpoint, final Path directory, final int streamId) {
            return new Channel(CommonContext.IPC_CHANNEL + '?' + DIRECTORY_PARAM + '=' + directory, streamId);
        }

        @Override
        public String responseSubscriptionChannel(final AeronTarget target) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public String responsePublicationChannel(final String sourceIdentity, final int port) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public Address peerAddress(final String sourceIdentity, final int streamId) {
            return new Channel(CommonContext.IPC_CHANNEL, streamId);
        }
    }
}

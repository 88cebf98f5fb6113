package io.fizeau.transports.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.multicast.MulticastOptions;
import io.fizeau.transports.socket.Routes;
import java.util.OptionalInt;

/** The channels of a one-to-many stream, without size parameters. Immutable. */
sealed interface GroupChannels {
    /** Returns the publication's channel. Its port is 0 if the driver picks one. */
    String publication(AeronTarget listener);

    /** Returns the port that receivers need, or empty while the driver has not bound it. */
    OptionalInt port(ExclusivePublication publication);

    /** Returns the channel of one receiver. */
    String subscription(AeronTarget listener, int port);

    /** One log buffer that all receivers read, so the slowest limits the sender. */
    record SharedIpc() implements GroupChannels {
        @Override
        public String publication(final AeronTarget listener) {
            return CommonContext.IPC_CHANNEL;
        }

        @Override
        public OptionalInt port(final ExclusivePublication publication) {
            return OptionalInt.of(0);
        }

        @Override
        public String subscription(final AeronTarget listener, final int port) {
            return CommonContext.IPC_CHANNEL;
        }
    }

    /** Dynamic multi-destination-cast: receivers register at a control address, and the driver sends each frame to each of them. */
    record DynamicMdc(String flowControl, boolean sendsNaks) implements GroupChannels {
        @Override
        public String publication(final AeronTarget listener) {
            return control(listener, 0) + "|fc=" + flowControl;
        }

        @Override
        public OptionalInt port(final ExclusivePublication publication) {
            return publication.localSocketAddresses().stream()
                    .mapToInt(address -> HostPort.parse(address).port())
                    .findFirst();
        }

        @Override
        public String subscription(final AeronTarget listener, final int port) {
            final String host =
                    Routes.sourceAddress(HostPort.parse(listener.endpoint())).getHostAddress();
            return control(listener, port) + "|endpoint=" + new HostPort(host, 0) + "|reliable=" + sendsNaks;
        }

        private static String control(final AeronTarget listener, final int port) {
            return "aeron:udp?control-mode=dynamic|control="
                    + new HostPort(HostPort.parse(listener.endpoint()).host(), port);
        }
    }

    /** IP multicast. Status messages and NAKs go to the next group address. */
    record IpMulticast(MulticastOptions options, String flowControl, boolean sendsNaks) implements GroupChannels {
        @Override
        public String publication(final AeronTarget listener) {
            return endpoint(listener, options.newPort()) + "|fc=" + flowControl;
        }

        @Override
        public OptionalInt port(final ExclusivePublication publication) {
            final String endpoint = ChannelUri.parse(publication.channel()).get(CommonContext.ENDPOINT_PARAM_NAME);
            return OptionalInt.of(HostPort.parse(endpoint).port());
        }

        @Override
        public String subscription(final AeronTarget listener, final int port) {
            return endpoint(listener, port) + "|reliable=" + sendsNaks;
        }

        private String endpoint(final AeronTarget listener, final int port) {
            return "aeron:udp?endpoint=" + new HostPort(options.group().host(), port) + "|interface="
                    + options.localAddress(HostPort.parse(listener.endpoint())).getHostAddress();
        }
    }
}

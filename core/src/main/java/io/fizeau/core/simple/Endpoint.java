package io.fizeau.core.simple;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;

/**
 * Where and how a {@link SimpleTransport} listens or connects. Immutable.
 *
 * @param address a resolved address.
 * @param settings the values of the transport's {@linkplain TransportDescription#options options}.
 * @param threads a factory for a library's threads, for which Fizeau waits when it closes the transport. Fizeau pins
 *     and accounts for these threads, and for those that a library starts from {@code listen} or {@code connect}.
 */
public record Endpoint(InetSocketAddress address, Settings settings, ThreadFactory threads) {
    /** Returns the address as in a URL: {@code 127.0.0.1:4222} or {@code [::1]:4222}. */
    public String authority() {
        return HostPort.of(address).text();
    }
}

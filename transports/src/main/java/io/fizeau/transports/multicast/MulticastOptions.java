package io.fizeau.transports.multicast;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import io.fizeau.transports.socket.Routes;
import io.fizeau.transports.socket.SocketErrors;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a transport sends IPv4 multicast. Unless the user names both an interface and a group, it works only in a network
 * namespace that Fizeau created, because a switch may flood a group to every port. Immutable.
 *
 * @param interfaceText a name, an address or a subnet; empty for the interface that carries the transport's connections.
 * @param group the group's address. With port 0, each sender picks a free port.
 */
public record MulticastOptions(String interfaceText, HostPort group) {
    /** The interface on every host. */
    public static final Option<String> INTERFACE = Option.text(
            "interface",
            "",
            "with group=multicast on a real network: a name, address or subnet, such as eth1 or 192.0.2.0/24");

    /** The group. */
    public static final Option<String> GROUP_ADDRESS = Option.text(
            "groupAddress",
            "",
            "with group=multicast on a real network: the IPv4 group and port, such as 239.1.2.3:40456");

    /** In the local scope of RFC 2365. */
    private static final HostPort PRIVATE_GROUP = new HostPort("239.255.18.49", 0);

    private static final Pattern SUBNET = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3})(?:/([12]?\\d|3[012]))?");
    private static final String GROUP_REGEX = "2(2[4-9]|3\\d)(\\.(1?\\d?\\d|2[0-4]\\d|25[0-5])){3}:\\d+";

    /**
     * Reads the options.
     *
     * @param isMulticast whether the settings select multicast.
     * @return empty without multicast.
     * @throws TransportException if an option is malformed, lacks the other, or would have no effect.
     */
    public static Optional<MulticastOptions> of(final Settings settings, final boolean isMulticast) {
        final String interfaceText = settings.get(INTERFACE);
        final String groupText = settings.get(GROUP_ADDRESS);
        if (interfaceText.isEmpty() && groupText.isEmpty()) {
            return isMulticast ? Optional.of(new MulticastOptions("", PRIVATE_GROUP)) : Optional.empty();
        }
        if (!isMulticast || interfaceText.isEmpty() || groupText.isEmpty()) {
            throw TransportException.badRequest(
                    "interface and groupAddress work only together, as in group=multicast&interface=eth1&groupAddress=239.1.2.3:40456");
        }
        if (!groupText.matches(GROUP_REGEX)) {
            throw TransportException.badRequest("option groupAddress=" + groupText
                    + " is not allowed: it must be an IPv4 multicast address with a port, such as 239.1.2.3:40456");
        }
        return Optional.of(new MulticastOptions(interfaceText, HostPort.parse(groupText)));
    }

    /** Returns the group on a real network that a transport's spec names, if any. */
    public static Optional<HostPort> namedGroup(final ConfiguredTransport transport) {
        return transport.transport().options().contains(GROUP_ADDRESS)
                        && !transport.settings().get(GROUP_ADDRESS).isEmpty()
                ? Optional.of(HostPort.parse(transport.settings().get(GROUP_ADDRESS)))
                : Optional.empty();
    }

    /** Returns the networks on which the group may be used. */
    public GroupSupport support() {
        return interfaceText.isEmpty() ? GroupSupport.PRIVATE_NETWORK : GroupSupport.ANY_NETWORK;
    }

    /** Returns whether this host has the interface, if one is named. */
    public Availability availability() {
        return interfaceText.isEmpty() || namedAddress().isPresent()
                ? Availability.available()
                : Availability.unavailable(missingInterface());
    }

    /** Returns why multicast in a private network cannot run, given why there is no network namespace. */
    public static String withoutNamespace(final Availability namespace) {
        return "without the options interface and groupAddress, multicast needs a network namespace: "
                + namespace.reason();
    }

    /**
     * Returns the address of the local interface on which to send or to join.
     *
     * @param listener the address at which this host reaches the sender's listener.
     * @throws TransportException if the named interface is missing, or none is named and this is the host's network.
     */
    public InetAddress localAddress(final HostPort listener) {
        if (!interfaceText.isEmpty()) {
            return namedAddress().orElseThrow(() -> TransportException.badRequest(missingInterface()));
        }
        NetworkNamespace.requireInside("multicast without the options interface and groupAddress");
        return Routes.sourceAddress(listener);
    }

    /** Returns the port of a new stream: the named one, the last of the process's port range, or one that is free now. */
    public int newPort() {
        if (group.port() != 0) {
            return group.port();
        }
        final PortRange ports = AllowedPorts.range();
        if (!ports.isAny()) {
            return ports.last(); // the unicast ports of all hosts start at the other end
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            return socket.getLocalPort();
        } catch (final SocketException e) {
            throw SocketErrors.operationFailed("find a free UDP port", e);
        }
    }

    private String missingInterface() {
        return "interface=" + interfaceText + " matches no interface of this host that has an IPv4 address";
    }

    private Optional<InetAddress> namedAddress() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(device -> device.inetAddresses()
                            .filter(Inet4Address.class::isInstance)
                            .filter(address -> device.getName().equals(interfaceText) || isInSubnet(address)))
                    .findFirst();
        } catch (final SocketException e) {
            return Optional.empty();
        }
    }

    private boolean isInSubnet(final InetAddress address) {
        final Matcher subnet = SUBNET.matcher(interfaceText);
        if (!subnet.matches()) {
            return false;
        }
        final int prefixBits = subnet.group(2) == null ? Integer.SIZE : Integer.parseInt(subnet.group(2));
        final InetAddress network = new HostPort(subnet.group(1), 0).resolve().getAddress();
        return Integer.numberOfLeadingZeros(bits(address) ^ bits(network)) >= prefixBits;
    }

    private static int bits(final InetAddress address) {
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }
}

package io.fizeau.transports.link.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.relay.LinkPaths;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class AddressReflectorTest {
    private static final int LENGTH = 20;

    @Test
    void shouldRewriteClientPacketToComeFromClientAlias() throws UnknownHostException {
        final byte[] bytes = header("10.88.0.1", "10.88.1.2");
        final UnsafeBuffer packet = new UnsafeBuffer(bytes);
        assertThat(AddressReflector.direction(packet, LENGTH)).isEqualTo(LinkDirection.TO_SERVER);
        AddressReflector.reflect(packet);
        assertThat(bytes).isEqualTo(header("10.88.0.2", "10.88.1.1"));
    }

    @Test
    void shouldRewriteServerPacketToComeFromServerAlias() throws UnknownHostException {
        final byte[] bytes = header("10.88.1.1", "10.88.0.2");
        final UnsafeBuffer packet = new UnsafeBuffer(bytes);
        assertThat(AddressReflector.direction(packet, LENGTH)).isEqualTo(LinkDirection.TO_CLIENT);
        AddressReflector.reflect(packet);
        assertThat(bytes).isEqualTo(header("10.88.1.2", "10.88.0.1"));
    }

    @Test
    void shouldPreserveChecksum() throws UnknownHostException {
        final byte[] before = header("10.88.0.1", "10.88.1.2");
        final byte[] after = Arrays.copyOf(before, LENGTH);
        AddressReflector.reflect(new UnsafeBuffer(after));
        assertThat(after).isNotEqualTo(before);
        assertThat(sum(after)).isEqualTo(sum(before));
    }

    /** Node 2 sends to node 5. */
    @Test
    void shouldRewriteInterNodePacketToComeFromSenderAlias() throws UnknownHostException {
        final LinkPaths paths = LinkPaths.of(Impairment.NONE, 0, 0).withNodes(6, 0, 0);
        final byte[] bytes = header(AddressReflector.nodeAddress(2, 2), AddressReflector.nodeAddress(2, 5));
        final byte[] before = bytes.clone();
        final UnsafeBuffer packet = new UnsafeBuffer(bytes);
        assertThat(AddressReflector.path(packet, LENGTH, paths)).isNotNull().isSameAs(paths.pathBetween(2, 5));
        AddressReflector.reflect(packet);
        assertThat(bytes).isEqualTo(header(AddressReflector.nodeAddress(5, 2), AddressReflector.nodeAddress(5, 5)));
        assertThat(sum(bytes)).isEqualTo(sum(before));
        final byte[] unknownSource = header(AddressReflector.nodeAddress(1, 1), AddressReflector.nodeAddress(2, 5));
        assertThat(AddressReflector.path(new UnsafeBuffer(unknownSource), LENGTH, paths))
                .isNull();
    }

    @Test
    void shouldIgnoreForeignPackets() throws UnknownHostException {
        assertThat(AddressReflector.direction(new UnsafeBuffer(header("10.88.0.1", "10.88.1.1")), LENGTH))
                .isNull();
        assertThat(AddressReflector.direction(new UnsafeBuffer(header("10.88.0.1", "10.88.1.2")), LENGTH - 1))
                .isNull();
        final byte[] version6 = header("10.88.0.1", "10.88.1.2");
        version6[0] = 0x60;
        assertThat(AddressReflector.direction(new UnsafeBuffer(version6), LENGTH))
                .isNull();
    }

    private static byte[] header(final String source, final String destination) throws UnknownHostException {
        return ByteBuffer.allocate(LENGTH)
                .put(0, (byte) 0x45)
                .put(12, InetAddress.getByName(source).getAddress())
                .put(16, InetAddress.getByName(destination).getAddress())
                .array();
    }

    /** Computes the Internet checksum's one's complement sum (RFC 1071). */
    private static int sum(final byte[] bytes) {
        final ByteBuffer words = ByteBuffer.wrap(bytes);
        int sum = 0;
        while (words.hasRemaining()) {
            sum += words.getShort() & 0xFFFF;
            sum = (sum & 0xFFFF) + (sum >>> 16);
        }
        return sum;
    }
}

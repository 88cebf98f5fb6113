package io.fizeau.bench.common.host;

import com.sun.jna.LastErrorException;
import com.sun.jna.NativeLong;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A reader of each network interface's queueing discipline, as shown by {@code tc qdisc}. It sends one RTM_GETQDISC
 * request on a netlink socket; see rtnetlink(7).
 */
final class QueueDisciplines {
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int NETLINK_ROUTE = 0;
    private static final int MSG_DONTWAIT = 0x40;
    private static final short RTM_NEWQDISC = 36;
    private static final short RTM_GETQDISC = 38;
    private static final short NLMSG_DONE = 3;
    private static final short NLM_F_REQUEST_DUMP = 0x301;
    private static final int HEADER_BYTES = 16;
    private static final int TCMSG_BYTES = 20;
    private static final int IFINDEX_OFFSET = 4;
    private static final int PARENT_OFFSET = 12;
    private static final int TC_H_ROOT = -1;
    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final short TCA_KIND = 1;
    private static final int ALIGNMENT = 4;
    private static final int RESPONSE_BYTES = 64 << 10;
    /** Bounds the receive loop. Each response covers several interfaces. */
    private static final int MAX_RESPONSES = 64;

    private QueueDisciplines() {}

    /** Returns the root qdisc of each interface, or a {@link HostFiles#UNAVAILABLE} value. */
    static String read(final Map<Integer, String> interfaces) {
        if (!HostPlatform.isLinux()) {
            return HostFiles.UNAVAILABLE + "requires Linux";
        }
        try {
            final int socket = NetworkCalls.socket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE);
            try {
                return query(socket, interfaces);
            } finally {
                NetworkCalls.close(socket);
            }
        } catch (final LastErrorException e) {
            return HostFiles.UNAVAILABLE + "the netlink request failed: errno " + e.getErrorCode();
        } catch (final LinkageError e) {
            return HostFiles.UNAVAILABLE + "native calls are not supported on this host";
        }
    }

    private static String query(final int socket, final Map<Integer, String> interfaces) {
        final byte[] request = dumpRequest();
        NetworkCalls.send(socket, request, new NativeLong(request.length), 0);
        final List<String> qdiscs = new ArrayList<>();
        final byte[] response = new byte[RESPONSE_BYTES];
        boolean isDone = false;
        for (int responseCount = 0; !isDone && responseCount < MAX_RESPONSES; responseCount++) {
            // The kernel queues the response before send returns.
            final int length = NetworkCalls.recv(socket, response, new NativeLong(response.length), MSG_DONTWAIT)
                    .intValue();
            isDone = length <= 0
                    || parseResponse(
                            qdiscs, ByteBuffer.wrap(response, 0, length).slice(), interfaces);
        }
        return qdiscs.isEmpty() ? HostFiles.UNAVAILABLE + "the kernel reports no qdisc" : String.join("; ", qdiscs);
    }

    private static byte[] dumpRequest() {
        final ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + TCMSG_BYTES).order(ByteOrder.nativeOrder());
        bytes.putInt(bytes.capacity()).putShort(RTM_GETQDISC).putShort(NLM_F_REQUEST_DUMP);
        return bytes.array();
    }

    /** Adds the root qdiscs in one response, and returns true if it was the last response. */
    static boolean parseResponse(
            final List<String> qdiscs, final ByteBuffer response, final Map<Integer, String> interfaces) {
        response.order(ByteOrder.nativeOrder());
        int offset = 0;
        while (offset <= response.limit() - HEADER_BYTES) {
            final int length = response.getInt(offset);
            final short type = response.getShort(offset + Integer.BYTES);
            if (type != RTM_NEWQDISC || length < HEADER_BYTES + TCMSG_BYTES || length > response.limit() - offset) {
                return type == NLMSG_DONE || type != RTM_NEWQDISC;
            }
            final int messageOffset = offset + HEADER_BYTES;
            if (response.getInt(messageOffset + PARENT_OFFSET) == TC_H_ROOT) {
                final int ifindex = response.getInt(messageOffset + IFINDEX_OFFSET);
                qdiscs.add(interfaces.getOrDefault(ifindex, "interface " + ifindex)
                        + ' '
                        + kind(response, messageOffset + TCMSG_BYTES, offset + length));
            }
            offset += aligned(length);
        }
        return false;
    }

    private static String kind(final ByteBuffer response, final int start, final int end) {
        int offset = start;
        while (offset <= end - ATTRIBUTE_HEADER_BYTES) {
            final int length = response.getShort(offset) & 0xffff;
            if (length < ATTRIBUTE_HEADER_BYTES || length > end - offset) {
                break;
            }
            if (response.getShort(offset + Short.BYTES) == TCA_KIND) {
                final byte[] name = new byte[length - ATTRIBUTE_HEADER_BYTES];
                response.get(offset + ATTRIBUTE_HEADER_BYTES, name);
                return new String(name, StandardCharsets.US_ASCII).replace("\0", "");
            }
            offset += aligned(length);
        }
        return "unknown";
    }

    private static int aligned(final int length) {
        return (length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}

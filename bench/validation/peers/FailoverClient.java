package peers;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/**
 * Sends reads to every node of a cluster at a constant rate, and prints the longest time in ns in which none responded. It needs
 * no leader search, retry or window, so it sees the outage of the cluster alone.
 *
 * <p>The arguments are tcp-nio or udp, the interval in ns, the process ID of the cluster's parent, and each node's address and
 * port. The program ends with that process.
 */
final class FailoverClient {
    private static final byte COMMAND = 2;
    private static final byte RESPONSE = 3;

    /** The type, the client's ID, the sequence number, and 11 zeros, which read the first key. */
    private static final int COMMAND_BYTES = 1 + 8 + 8 + 11;

    /** Covers the class loading and first compilations of the cluster. */
    private static final long WARM_UP_NS = 500_000_000;

    private static long firstResponseNs;
    private static long lastResponseNs;
    private static long longestGapNs;

    private final InetSocketAddress address;
    private final long clientId;
    private final long intervalNs;
    private long sequence;

    private FailoverClient(InetSocketAddress address, long clientId, long intervalNs) {
        this.address = address;
        this.clientId = clientId;
        this.intervalNs = intervalNs;
    }

    public static void main(String[] args) throws Exception {
        ProcessHandle parent = ProcessHandle.of(Long.parseLong(args[2])).orElseThrow();
        List<Future<Void>> clients = new ArrayList<>();
        for (int i = 3; i < args.length; i += 2) {
            FailoverClient client = new FailoverClient(
                    new InetSocketAddress(args[i], Integer.parseInt(args[i + 1])), 100 + i, Long.parseLong(args[1]));
            clients.add(Host.start(() -> client.run(args[0].equals("udp"))));
        }
        while (parent.isAlive()) {
            Thread.sleep(100);
            for (Future<Void> client : clients) {
                if (client.isDone()) {
                    client.get(); // throws
                }
            }
        }
        synchronized (FailoverClient.class) {
            System.out.println("gap " + longestGapNs);
        }
    }

    private static synchronized void onMessage(byte type) {
        if (type == RESPONSE) {
            long nowNs = System.nanoTime();
            if (firstResponseNs == 0) {
                firstResponseNs = nowNs;
            } else if (nowNs - firstResponseNs > WARM_UP_NS) {
                longestGapNs = Math.max(longestGapNs, nowNs - lastResponseNs);
            }
            lastResponseNs = nowNs;
        }
    }

    private Void run(boolean isUdp) {
        while (true) {
            try {
                if (isUdp) {
                    runUdpSession();
                } else {
                    runTcpConnection();
                }
            } catch (IOException nodeIsDown) {
                LockSupport.parkNanos(intervalNs);
            }
        }
    }

    private byte[] nextCommand() {
        return allocate(COMMAND_BYTES).put(COMMAND).putLong(clientId).putLong(sequence++).array();
    }

    private void runTcpConnection() throws IOException {
        try (SocketChannel socket = SocketChannel.open(address)) {
            // The preface has a magic number, a version, and the default of maxMessage.
            socket.write(allocate(8).put(new byte[] {'F', 'I', 'Z', 1}).putInt(1 << 20).flip());
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            ByteBuffer out = allocate(Integer.BYTES + COMMAND_BYTES).flip();
            for (ByteBuffer in = allocate(64 << 10); socket.read(in) >= 0; LockSupport.parkNanos(intervalNs)) {
                for (in.flip(); in.remaining() > Integer.BYTES; ) {
                    int end = in.position() + Integer.BYTES + in.getInt(in.position());
                    if (end > in.limit()) {
                        break;
                    }
                    onMessage(in.get(in.position() + Integer.BYTES));
                    in.position(end);
                }
                in.compact();
                if (!out.hasRemaining()) {
                    out.clear().putInt(COMMAND_BYTES).put(nextCommand()).flip();
                }
                socket.write(out);
            }
        }
    }

    /** Follows the wire format of io.fizeau.transports.datagram.session, with the default options. */
    private void runUdpSession() throws IOException {
        try (DatagramChannel socket = DatagramChannel.open().connect(address)) {
            socket.configureBlocking(false);
            long connectionId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            ByteBuffer open = allocate(64).putInt(1456).putInt(1472).putInt(32);
            boolean isOpen = false;
            for (ByteBuffer in = allocate(1472); ; LockSupport.parkNanos(intervalNs)) {
                while (socket.read(in.clear()) > 0) {
                    switch (in.get(2)) {
                        case 2 -> open.put(16, in, 16, 32); // CHALLENGE, with a cookie
                        case 3 -> isOpen = true; // ACCEPT
                        case 4 -> throw new IllegalStateException("the node refused the options");
                        case 5, 6 -> throw new IOException("CLOSE or RESET");
                        case 16 -> onMessage(in.get(16));
                        default -> {} // a PING needs no response, because the commands keep the session alive
                    }
                }
                socket.write(isOpen ? datagram(16, connectionId, nextCommand()) : datagram(1, connectionId, open.array()));
            }
        }
    }

    private static ByteBuffer datagram(int type, long connectionId, byte[] body) {
        ByteBuffer datagram = allocate(16 + body.length).put(new byte[] {(byte) 0xF2, 1, (byte) type, 0});
        datagram.putInt(0).putLong(connectionId).put(body);
        CRC32C crc = new CRC32C();
        crc.update(datagram.array(), 0, 4);
        crc.update(datagram.array(), 8, datagram.capacity() - 8);
        return datagram.putInt(4, (int) crc.getValue()).flip();
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}

package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.settings.Option;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.WireProtocol;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;

/** A client-only plug-in, and the server for it. The protocol is a length prefix over TCP. */
public final class EchoPlugin implements SimpleTransport {
    private static final Option<Boolean> LEAK = Option.flag("leak", false, "leave a thread running");

    @Override
    public TransportDescription describe() {
        return new TransportDescription("echo", "a client of an echo server", WireProtocol.TCP, 2_000)
                .guarantees(Guarantee.CLIENT_ONLY, Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.ALLOCATES)
                .options(LEAK);
    }

    @Override
    public MessageChannel connect(Endpoint endpoint) throws IOException {
        if (endpoint.settings().get(LEAK)) {
            Thread thread = new Thread(new CompletableFuture<>()::join, "forgotten");
            thread.setDaemon(false);
            thread.start();
        }
        Socket socket =
                new Socket(endpoint.address().getAddress(), endpoint.address().getPort());
        socket.setTcpNoDelay(true);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new MessageChannel() {
            @Override
            protected boolean offer(DirectBuffer message, int offset, int length) throws IOException {
                byte[] bytes = new byte[length];
                message.getBytes(offset, bytes);
                Server.write(socket, bytes);
                poll(); // the write blocks, so the responses must not pile up
                return true;
            }

            @Override
            protected void poll() throws IOException {
                while (in.available() > 0) {
                    deliver(in.readNBytes(in.readInt()));
                }
            }

            @Override
            protected void close() throws IOException {
                socket.close();
            }
        };
    }

    /** The server. It must not use the outer class, which needs the SPI. */
    public static final class Server {
        private static final int FAULTY_MESSAGE = 300; // the two verifications alone send 400

        private Server() {}

        /** Serves at a port, with a service time in microseconds and a fault: none, corrupt, repeat, drop or exit. */
        public static void main(String[] args) throws IOException {
            System.out.println("echo version 4.2");
            try (ServerSocket listener =
                    new ServerSocket(Integer.parseInt(args[0]), 100, InetAddress.getLoopbackAddress())) {
                while (true) {
                    Socket socket = listener.accept();
                    new Thread(() -> serve(socket, 1_000 * Long.parseLong(args[1]), args[2])).start();
                }
            }
        }

        static void write(Socket socket, byte[] message) throws IOException {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + message.length)
                            .putInt(message.length)
                            .put(message)
                            .array());
        }

        private static void serve(Socket socket, long serviceNs, String fault) {
            try (socket) {
                socket.setTcpNoDelay(true);
                DataInputStream in = new DataInputStream(socket.getInputStream());
                byte[] previous = {};
                int count = 0;
                while (true) {
                    byte[] message = in.readNBytes(in.readInt());
                    for (long startNs = System.nanoTime(); System.nanoTime() - startNs < serviceNs; ) {
                        Thread.onSpinWait();
                    }
                    // Control frames are retried and never measured, and their positions depend on the machine's speed.
                    boolean isFaulty = message.length != ControlFrame.FRAME_BYTES && count++ == FAULTY_MESSAGE;
                    switch (isFaulty ? fault : "none") {
                        case "corrupt" -> write(socket, new byte[message.length]);
                        case "repeat" -> write(socket, previous);
                        case "duplicate" -> {
                            write(socket, message);
                            write(socket, message);
                        }
                        case "drop" -> {}
                        case "exit" -> {
                            System.out.println("out of memory");
                            Runtime.getRuntime().halt(9);
                        }
                        default -> write(socket, message);
                    }
                    previous = message;
                }
            } catch (EOFException expected) {
                // The client has left.
            } catch (IOException e) {
                System.out.println(e);
            }
        }
    }
}

package peers;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;
import org.java_websocket.WebSocket;
import org.java_websocket.WebSocketImpl;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.handshake.ServerHandshake;
import org.java_websocket.server.WebSocketServer;

/**
 * Java-WebSocket. Each response's callback sends the next request, so no thread waits. A stream spins while its queue is full. If it
 * yielded, Linux would often keep the library's writer on its CPU, where each message becomes a packet, at a third of the rate.
 */
final class WebSocketLoop {
    private static final int MAX_QUEUED_MESSAGES = 64;

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, Side.IS_SERVER ? WebSocketLoop::serve : WebSocketLoop::connect);
    }

    private static Void serve() throws Exception {
        Side.pin();
        Server server = new Server();
        server.setTcpNoDelay(true);
        server.setConnectionLostTimeout(0);
        server.start();
        while (true) { // the server of version 1.6.0 can miss a message that is queued as a write ends
            LockSupport.parkNanos(2_000_000);
            server.getConnections().stream().filter(WebSocket::hasBufferedData).forEach(server::onWriteDemand);
        }
    }

    private static Void connect() throws Exception {
        Client client = new Client();
        client.setTcpNoDelay(true);
        client.setConnectionLostTimeout(0);
        client.connectBlocking();
        Side.pin();
        do {
            while (!Side.maySend() || ((WebSocketImpl) client.getConnection()).outQueue.size() >= MAX_QUEUED_MESSAGES) {
                Thread.onSpinWait();
            }
            client.sendNext();
        } while (!Side.IS_ROUND_TRIP);
        return null;
    }

    private static final class Client extends WebSocketClient {
        Client() {
            super(URI.create("ws://127.0.0.1:" + Side.ADDRESS.getPort()));
        }

        void sendNext() {
            long sequence = Side.next();
            send(ByteBuffer.allocate(Side.BYTES).putLong(0, sequence));
        }

        @Override
        public void onMessage(ByteBuffer message) {
            Side.onMessage(message.getLong(0), message.remaining());
            sendNext();
        }

        @Override
        public void onError(Exception error) {
            Side.fail(error);
        }

        @Override
        public void onOpen(ServerHandshake handshake) {}

        @Override
        public void onMessage(String message) {}

        @Override
        public void onClose(int code, String reason, boolean isRemote) {}
    }

    private static final class Server extends WebSocketServer {
        Server() {
            super(Side.ADDRESS);
        }

        @Override
        public void onStart() {
            Side.announce(getPort());
        }

        @Override
        public void onMessage(WebSocket socket, ByteBuffer message) {
            if (Side.onMessage(message.getLong(0), message.remaining())) {
                socket.send(message);
            }
        }

        @Override
        public void onError(WebSocket socket, Exception error) {
            Side.fail(error);
        }

        @Override
        public void onOpen(WebSocket socket, ClientHandshake handshake) {}

        @Override
        public void onMessage(WebSocket socket, String message) {}

        @Override
        public void onClose(WebSocket socket, int code, String reason, boolean isRemote) {}
    }
}

package peers;

import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;

/** One TLS connection after another, each with one round trip. */
final class HandshakeLoop {
    public static void main(String[] args) throws Exception {
        SSLContext tls = Keys.load().context();
        Side.run(Thread::new, () -> {
            Side.pin();
            return Side.IS_SERVER ? serve(tls) : connect(tls);
        });
    }

    private static Void serve(SSLContext tls) throws Exception {
        ServerSocket server = tls.getServerSocketFactory().createServerSocket(0, 8, Side.ADDRESS.getAddress());
        Side.announce(server.getLocalPort());
        while (true) {
            try (Socket socket = server.accept()) {
                socket.setTcpNoDelay(true);
                socket.getOutputStream().write(receive(socket));
            }
        }
    }

    private static Void connect(SSLContext tls) throws Exception {
        while (true) {
            byte[] request = ByteBuffer.allocate(Side.BYTES).putLong(Side.next()).array();
            try (Socket socket = tls.getSocketFactory().createSocket(Side.ADDRESS.getAddress(), Side.ADDRESS.getPort())) {
                socket.setTcpNoDelay(true);
                socket.getOutputStream().write(request);
                receive(socket);
            }
        }
    }

    private static byte[] receive(Socket socket) throws Exception {
        byte[] message = socket.getInputStream().readNBytes(Side.BYTES);
        Side.onMessage(ByteBuffer.wrap(message).getLong(), message.length);
        return message;
    }
}

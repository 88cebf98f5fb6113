package peers;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Round trips on a blocking socket. */
final class SocketLoop {
    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            Socket socket = open();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + Side.BYTES); ; ) {
                if (Side.maySend()) {
                    socket.getOutputStream().write(frame.clear().putInt(Side.BYTES).putLong(Side.next()).array());
                }
                in.readFully(frame.array());
                if (Side.onMessage(frame.getLong(Integer.BYTES), frame.getInt(0))) {
                    socket.getOutputStream().write(frame.array());
                }
            }
        });
    }

    /** Returns this side's socket. */
    static Socket open() throws IOException {
        Socket socket = Side.IS_SERVER ? accept() : new Socket(Side.ADDRESS.getAddress(), Side.ADDRESS.getPort());
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static Socket accept() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, Side.ADDRESS.getAddress())) {
            Side.announce(server.getLocalPort());
            return server.accept();
        }
    }
}

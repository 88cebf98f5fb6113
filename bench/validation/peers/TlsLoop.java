package peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.IntFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.conscrypt.Conscrypt;

/**
 * The messages of {@link NioLoop} over TLS 1.3 with AES-128-GCM. The property {@code provider} is jdk, conscrypt, or none for
 * plain TCP. The property {@code blocking} selects a socket instead of a spinning channel.
 */
final class TlsLoop {
    private static final String PROVIDER = System.getProperty("provider");

    /** Conscrypt prefers this cipher, and cannot be restricted to it. */
    private static final String[] CIPHERS = {"TLS_AES_128_GCM_SHA256"};

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            if (Boolean.getBoolean("blocking")) {
                Socket socket = PROVIDER.equals("none") ? SocketLoop.open() : secure(context(), SocketLoop.open());
                ByteChannel channel = new StreamChannel(socket.getInputStream(), socket.getOutputStream());
                return new NioLoop(channel, ByteBuffer::allocate).run();
            }
            if (PROVIDER.equals("none")) {
                return new NioLoop(NioLoop.open(), ByteBuffer::allocateDirect).run();
            }
            // The JDK encrypts arrays, and BoringSSL native memory.
            IntFunction<ByteBuffer> allocator = PROVIDER.equals("jdk") ? ByteBuffer::allocate : ByteBuffer::allocateDirect;
            return new NioLoop(new EngineChannel(context().createSSLEngine(), NioLoop.open(), allocator), allocator).run();
        });
    }

    private static SSLContext context() throws Exception {
        Keys keys = Keys.load();
        if (PROVIDER.equals("jdk")) {
            return keys.context();
        }
        SSLContext context = SSLContext.getInstance("TLSv1.3", Conscrypt.newProvider());
        TrustManager[] trust = {new Tls13Trust((X509TrustManager) keys.trust().getTrustManagers()[0])};
        context.init(keys.identity().getKeyManagers(), trust, null);
        return context;
    }

    private static Socket secure(SSLContext context, Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
        socket.setUseClientMode(!Side.IS_SERVER);
        if (PROVIDER.equals("jdk")) {
            socket.setEnabledCipherSuites(CIPHERS);
        }
        socket.startHandshake();
        return socket;
    }

    /** Replaces Conscrypt's name for the authentication of TLS 1.3 with the JDK's. */
    private record Tls13Trust(X509TrustManager jdk) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            jdk.checkClientTrusted(chain, "UNKNOWN");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            jdk.checkServerTrusted(chain, "UNKNOWN");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return jdk.getAcceptedIssuers();
        }
    }

    /** A channel that lasts as long as the process. */
    private interface OpenChannel extends ByteChannel {
        @Override
        default boolean isOpen() {
            return true;
        }

        @Override
        default void close() {}
    }

    private record StreamChannel(InputStream in, OutputStream out) implements OpenChannel {
        @Override
        public int read(ByteBuffer target) throws IOException {
            int length = in.read(target.array(), target.position(), target.remaining());
            target.position(target.position() + Math.max(0, length));
            return length;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            int length = source.remaining();
            out.write(source.array(), source.position(), length);
            source.position(source.limit());
            return length;
        }
    }

    private static final class EngineChannel implements OpenChannel {
        private final SSLEngine engine;
        private final SocketChannel socket;
        private final ByteBuffer in;
        private final ByteBuffer out;

        EngineChannel(SSLEngine engine, SocketChannel socket, IntFunction<ByteBuffer> allocator) throws IOException {
            this.engine = engine;
            this.socket = socket;
            in = allocator.apply(128 << 10);
            out = allocator.apply(128 << 10);
            engine.setUseClientMode(!Side.IS_SERVER);
            if (PROVIDER.equals("jdk")) {
                engine.setEnabledCipherSuites(CIPHERS);
            }
            engine.beginHandshake();
            while (true) {
                switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> engine.getDelegatedTask().run();
                    case NEED_WRAP -> write(ByteBuffer.allocate(0));
                    case NEED_UNWRAP -> {
                        socket.read(in);
                        engine.unwrap(in.flip(), out.clear());
                        in.compact();
                    }
                    default -> {
                        return;
                    }
                }
            }
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            socket.read(in);
            if (in.position() == 0) {
                return 0;
            }
            int start = target.position();
            in.flip();
            while (in.hasRemaining() && engine.unwrap(in, target).getStatus() == SSLEngineResult.Status.OK) {
                // The next record.
            }
            in.compact();
            return target.position() - start;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            int length = source.remaining();
            out.clear();
            do {
                engine.wrap(source, out);
            } while (source.hasRemaining());
            for (out.flip(); out.hasRemaining(); ) {
                socket.write(out);
            }
            return length;
        }
    }
}

package io.fizeau.transports.link;

import io.fizeau.core.error.TransportException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A proxy for a process that {@link LinkControlServer} has started on another host. It relays lines in both directions and
 * merges standard error into the output. It has no local process ID. Thread-safe.
 */
final class RemoteProcessProxy extends Process {
    private static final String EXIT_PREFIX = "@exit ";
    /** The exit status that ssh uses for a broken connection. */
    private static final int CONNECTION_LOST_STATUS = 255;

    private static final long EXIT_TIMEOUT_MS = 5_000;

    /** The line length limit. It is high because the stall log of an iteration is sent as one line. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    /**
     * Control characters are replaced, because the output ends up in error messages, where a terminal would interpret
     * them.
     */
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    private final SocketChannel channel;
    private final Pipe outputPipe;
    private final InputStream output;
    private final CountDownLatch exitLatch = new CountDownLatch(1);
    private volatile int exitStatus = CONNECTION_LOST_STATUS;

    RemoteProcessProxy(final SocketChannel channel, final String request) throws IOException {
        this.channel = channel;
        this.outputPipe = Pipe.open();
        this.output = Channels.newInputStream(outputPipe.source());
        write(channel, request);
        HeartbeatInputStream.startDaemon("fizeau-remote-process", this::readOutput);
    }

    private void readOutput() {
        try (Pipe.SinkChannel sink = outputPipe.sink();
                BufferedReader lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(EXIT_PREFIX)) {
                    exitStatus = Integer.parseInt(line.substring(EXIT_PREFIX.length()));
                } else {
                    write(sink, ByteBuffer.wrap((line + '\n').getBytes(StandardCharsets.UTF_8)));
                }
            }
        } catch (final IOException | NumberFormatException e) {
            exitStatus = CONNECTION_LOST_STATUS;
        } finally {
            exitLatch.countDown();
        }
    }

    /**
     * Runs the server side: starts a process and relays lines until it exits or the requester disconnects.
     *
     * @param launcher starts the process.
     * @param channel the channel to the requester.
     * @param in the lines from the requester.
     */
    static void serve(final Supplier<Process> launcher, final SocketChannel channel, final BufferedReader in)
            throws IOException {
        final Process process;
        try {
            process = launcher.get();
        } catch (final TransportException e) {
            write(channel, String.valueOf(e.getMessage()));
            write(channel, EXIT_PREFIX + 1);
            return;
        }
        HeartbeatInputStream.startDaemon("fizeau-remote-process", () -> forwardOutput(process, channel));
        HeartbeatInputStream.startHeartbeats(process);
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                HeartbeatInputStream.sendLine(process, line);
            }
            process.getOutputStream().close();
        } catch (final IOException e) {
            // The process or the requester has gone away.
            process.destroy();
        }
        awaitExit(process);
    }

    private static void forwardOutput(final Process process, final SocketChannel channel) {
        try (channel;
                BufferedReader lines = LineLimitInputStream.reader(process.getInputStream(), MAX_LINE_BYTES)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                write(channel, CONTROL_CHARACTER.matcher(line).replaceAll("?"));
            }
            awaitExit(process);
            write(channel, EXIT_PREFIX + process.exitValue());
        } catch (final IOException | UncheckedIOException e) {
            process.destroy();
        }
    }

    private static void awaitExit(final Process process) {
        try {
            if (!process.waitFor(EXIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static void write(final SocketChannel channel, final String line) throws IOException {
        write(channel, ByteBuffer.wrap((line + '\n').getBytes(StandardCharsets.UTF_8)));
    }

    /** Writes to the channel directly, because a {@link Channels} stream would block while another thread reads. */
    private static void write(final WritableByteChannel channel, final ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(final int octet) throws IOException {
                write(new byte[] {(byte) octet}, 0, 1);
            }

            @Override
            public void write(final byte[] bytes, final int offset, final int length) throws IOException {
                RemoteProcessProxy.write(channel, ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                if (channel.isOpen()) {
                    channel.shutdownOutput();
                }
            }
        };
    }

    @Override
    public InputStream getInputStream() {
        return output;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
        exitLatch.await();
        return exitStatus;
    }

    @Override
    public boolean waitFor(final long timeout, final TimeUnit unit) throws InterruptedException {
        return exitLatch.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (exitLatch.getCount() > 0) {
            throw new IllegalThreadStateException("the process has not exited");
        }
        return exitStatus;
    }

    @Override
    public void destroy() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

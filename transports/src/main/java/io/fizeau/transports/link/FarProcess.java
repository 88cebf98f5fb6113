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
 * A process on another host, as its starter sees it. {@link LinkControl} has started it, and carries lines to it and back. What it says
 * on standard error comes with the rest. Its number means nothing here. Thread-safe.
 */
final class FarProcess extends Process {
    private static final String EXIT = "@exit ";
    /** As ssh has it for a connection that broke. */
    private static final int LOST = 255;

    private static final long END_MS = 5_000;

    /** The stall log of an iteration is one line. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    /** Output ends up in error messages, where a terminal would interpret these. */
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    private final SocketChannel channel;
    private final Pipe said;
    private final InputStream output;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int status = LOST;

    FarProcess(final SocketChannel channel, final String request) throws IOException {
        this.channel = channel;
        this.said = Pipe.open();
        this.output = Channels.newInputStream(said.source());
        write(channel, request);
        Lifeline.start("fizeau-far-process", this::listen);
    }

    private void listen() {
        try (Pipe.SinkChannel to = said.sink();
                BufferedReader lines = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(EXIT)) {
                    status = Integer.parseInt(line.substring(EXIT.length()));
                } else {
                    write(to, ByteBuffer.wrap((line + '\n').getBytes(StandardCharsets.UTF_8)));
                }
            }
        } catch (final IOException | NumberFormatException e) {
            status = LOST;
        } finally {
            ended.countDown();
        }
    }

    /**
     * The other side: starts a process, and carries lines until it ends, or its starter closes.
     *
     * @param starting starts it.
     * @param channel leads to the starter.
     * @param in what the starter says.
     */
    static void serve(final Supplier<Process> starting, final SocketChannel channel, final BufferedReader in)
            throws IOException {
        final Process process;
        try {
            process = starting.get();
        } catch (final TransportException e) {
            write(channel, String.valueOf(e.getMessage()));
            write(channel, EXIT + 1);
            return;
        }
        Lifeline.start("fizeau-far-process", () -> report(process, channel));
        Lifeline.feed(process);
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Lifeline.say(process, line);
            }
            process.getOutputStream().close();
        } catch (final IOException e) {
            // One of them has ended, which ends the other.
            process.destroy();
        }
        awaitEnd(process);
    }

    private static void report(final Process process, final SocketChannel channel) {
        try (channel;
                BufferedReader lines = BoundedLines.reader(process.getInputStream(), MAX_LINE_BYTES)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                write(channel, CONTROL_CHARACTER.matcher(line).replaceAll("?"));
            }
            awaitEnd(process);
            write(channel, EXIT + process.exitValue());
        } catch (final IOException | UncheckedIOException e) {
            process.destroy();
        }
    }

    private static void awaitEnd(final Process process) {
        try {
            if (!process.waitFor(END_MS, TimeUnit.MILLISECONDS)) {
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

    /** Not by a stream of {@link Channels}, which would wait until a read in another thread returns. */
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
                FarProcess.write(channel, ByteBuffer.wrap(bytes, offset, length));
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
        ended.await();
        return status;
    }

    @Override
    public boolean waitFor(final long timeout, final TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (ended.getCount() > 0) {
            throw new IllegalThreadStateException("it still runs");
        }
        return status;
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

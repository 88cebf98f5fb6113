package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.settings.ThreadingMode;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A handle to a child JVM that runs {@link RemoteJvmMain}, controlled by a line protocol. Not thread-safe. */
public final class RemoteJvm implements AutoCloseable {
    private static final long RESPONSE_TIMEOUT_SECONDS = 20;
    private static final String END_OF_OUTPUT = "";

    /** The prefix of a successful response. */
    static final String OK = "ok ";

    /** The prefix of an error response. */
    static final String ERROR = "error ";

    /** Encodes a line break within a response. */
    static final String LINE_SEPARATOR = " | ";

    private final Process process;
    private final BufferedWriter stdin;
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();

    /** Starts a JVM with this JVM's executable, class path and plug-ins, for the transport with the given spec. */
    public RemoteJvm(final String spec) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"));
        command.addAll(List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED"));
        if (Runtime.version().feature() >= 24) {
            command.add("--enable-native-access=ALL-UNNAMED");
        }
        command.addAll(PluginLoader.jvmArguments());
        command.addAll(List.of("-cp", classPath(), RemoteJvmMain.class.getName(), spec));
        try {
            process = new ProcessBuilder(command).start();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start another JVM: " + e.getMessage(), e);
        }
        stdin = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
        final Thread reader = new Thread(this::readResponses, "tck-peer-output");
        reader.setDaemon(true);
        reader.start();
        final Thread errorReader = new Thread(this::copyErrors, "tck-peer-errors");
        errorReader.setDaemon(true);
        errorReader.start();
    }

    /** Starts a server in the remote JVM. */
    public TckServer serve(final ThreadingMode mode) {
        final String[] fields = call("serve " + mode).split(" ", 2);
        return new RemoteTckServer(fields[0], Address.parse(fields[1]));
    }

    /** Connects a client in the remote JVM to a server in this JVM, and completes one round trip. */
    public void connect(final ThreadingMode mode, final Address address) {
        call("connect " + mode + ' ' + address.text());
    }

    /** Kills the JVM forcibly and waits for it to exit. */
    public void kill() {
        process.destroyForcibly();
        try {
            if (!process.waitFor(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the remote JVM, process " + process.pid() + ", cannot be killed");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the JVM is running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Stops the JVM by closing its standard input, and kills it if it does not exit. */
    @Override
    public void close() {
        try {
            stdin.close();
        } catch (final IOException expected) {
            // The JVM has already exited.
        }
        try {
            if (process.waitFor(5, TimeUnit.SECONDS)) {
                return;
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }

    private String call(final String request) {
        try {
            stdin.write(request);
            stdin.newLine();
            stdin.flush();
            final String response = responses.poll(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (response == null) {
                // A late response would be mistaken for the response to the next request.
                kill();
            }
            if (response == null || response.equals(END_OF_OUTPUT)) {
                throw new AssertionError("the remote JVM " + (response == null ? "does not respond" : "has exited")
                        + "; request: " + request);
            }
            if (!response.startsWith(OK)) {
                throw new AssertionError("the remote JVM responded to '" + request + "': " + response);
            }
            return response.substring(OK.length());
        } catch (final IOException e) {
            throw new UncheckedIOException("the remote JVM has exited; request: " + request, e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for the remote JVM; request: " + request, e);
        }
    }

    private void readResponses() {
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line = reader.readLine();
            while (line != null) {
                // The JVM itself may write warnings and logs to standard output.
                if (line.startsWith(OK) || line.startsWith(ERROR)) {
                    responses.add(line);
                }
                line = reader.readLine();
            }
        } catch (final IOException expected) {
            // The JVM was killed while writing.
        }
        responses.add(END_OF_OUTPUT);
    }

    /** An inherited stream would bypass a replacement of {@code System.err}, such as a filter for repeated lines. */
    private void copyErrors() {
        try (InputStream errors = process.getErrorStream()) {
            errors.transferTo(System.err);
        } catch (final IOException expected) {
            // The JVM was killed while writing.
        }
    }

    // Appends the URLs of the context class loader and its parents to this JVM's class path.
    private static String classPath() {
        final StringBuilder path = new StringBuilder(System.getProperty("java.class.path"));
        @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
        while (loader != null) {
            if (loader instanceof URLClassLoader plugins) {
                for (final URL url : plugins.getURLs()) {
                    try {
                        path.append(File.pathSeparatorChar).append(Path.of(url.toURI()));
                    } catch (final URISyntaxException e) {
                        throw new IllegalArgumentException("a plug-in's URL is not a file: " + url, e);
                    }
                }
            }
            loader = loader.getParent();
        }
        return path.toString();
    }

    private final class RemoteTckServer implements TckServer {
        private final String id;
        private final Address address;
        private boolean isClosed;

        RemoteTckServer(final String id, final Address address) {
            this.id = id;
            this.address = address;
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public TckServerStats stats() {
            return TckServerStats.parse(call("stats " + id));
        }

        @Override
        public String trace() {
            return call("steps " + id).replace(LINE_SEPARATOR, "\n");
        }

        @Override
        public void setPaused(final boolean isPaused) {
            call((isPaused ? "hold " : "release ") + id);
        }

        @Override
        public void closeListener() {
            call("close-listener " + id);
        }

        @Override
        public void close() {
            if (!isClosed && isAlive()) {
                isClosed = true;
                call("close " + id);
            }
        }
    }
}

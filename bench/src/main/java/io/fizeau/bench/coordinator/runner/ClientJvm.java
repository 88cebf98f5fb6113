package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.JmhLog;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.ProcessTree;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.CompilerHints;
import org.openjdk.jmh.runner.options.Options;

/** A child process that measures one block after another, each with the JMH options of a fork. Used by one thread. */
final class ClientJvm implements AutoCloseable {
    private static final int MAX_KEPT_LINES = 20;
    private static final long READER_TIMEOUT_MS = 1_000;

    private final Path outcomeFile;
    private final Process process;
    private final ProcessTree processes;
    private final ObjectOutputStream blocks;
    private final Thread reader;
    private final Set<Object> warmedUp = new HashSet<>();

    /** An element for each block that has ended: empty, or why the process has exited. */
    private final BlockingQueue<String> blockEnds = new LinkedBlockingQueue<>();

    private @Nullable String blockEnd; // the current block's element, written by start and awaitEnd

    /**
     * Starts the process with the JVM of its first block.
     *
     * @param folder its log receives the output.
     * @param outcomeFile a path in a private directory.
     */
    ClientJvm(final Options options, final String classPath, final RunFolder folder, final Path outcomeFile)
            throws IOException {
        final List<String> command = new ArrayList<>(List.of(options.getJvm().get(), "-Djmh.ignoreLock=true"));
        command.addAll(options.getJvmArgsPrepend().get());
        command.addAll(options.getJvmArgs().get());
        options.getJvmArgsAppend().get().stream()
                .filter(Predicate.not(ClientMain::isProperty))
                .forEach(command::add);
        CompilerHints.addCompilerHints(command);
        command.addAll(List.of("-cp", classPath, ClientMain.class.getName(), outcomeFile.toString()));
        this.outcomeFile = outcomeFile;
        this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
        this.processes = new ProcessTree(List.of(process.toHandle()));
        this.blocks = new ObjectOutputStream(process.getOutputStream());
        this.reader = PinnedThreads.newDaemon("client-output", () -> readOutput(folder));
        reader.start();
    }

    /** Returns true the first time that it is asked for something that this JVM must warm up for. */
    boolean isFirstUse(final Object key) {
        return warmedUp.add(key);
    }

    /** Returns this JVM, with the server that it may have started. */
    ProcessTree processes() {
        return processes;
    }

    /** Starts a block. The previous one must have ended. */
    void start(final Options options) throws IOException {
        blockEnd = null;
        blocks.reset();
        blocks.writeObject(options);
        blocks.flush();
    }

    /** Blocks until the block has ended or the timeout has expired, and returns whether it has ended. An interrupt ends it. */
    boolean awaitEnd(final Duration timeout) {
        try {
            blockEnd = blockEnd == null ? blockEnds.poll(timeout.toNanos(), TimeUnit.NANOSECONDS) : blockEnd;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            blockEnd = "interrupted";
        }
        return blockEnd != null;
    }

    /**
     * Returns the result of the block.
     *
     * @param timeout the time limit that the error names if the block has not ended.
     * @throws TransportException if it has failed or not ended. JMH then skips the teardown.
     */
    RunResult result(final Duration timeout) throws IOException {
        final String failure = Objects.requireNonNullElse(blockEnd, ForkOutcome.timeoutReason("the client", timeout));
        final Object outcome = failure.isEmpty() ? readOutcome() : failure;
        if (outcome instanceof RunResult result) {
            return result;
        }
        throw new TransportException(RecoveryAction.FAIL_BENCHMARK, outcome.toString());
    }

    private Object readOutcome() throws IOException {
        try (ObjectInputStream file =
                new ObjectInputStream(new BufferedInputStream(Files.newInputStream(outcomeFile)))) {
            return file.readObject();
        } catch (final ClassNotFoundException e) {
            throw new IOException("the client's build is incompatible", e);
        }
    }

    private void readOutput(final RunFolder folder) {
        final Deque<String> lastLines = new ArrayDeque<>();
        try (JmhLog log = JmhLog.open(folder, true);
                BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.println(line);
                lastLines.add(line);
                if (lastLines.size() > MAX_KEPT_LINES) {
                    lastLines.remove();
                }
                if (line.equals(ClientMain.END_OF_BLOCK)) {
                    blockEnds.add("");
                }
            }
        } catch (final IOException e) {
            lastLines.add("its output cannot be read: " + e.getMessage());
        }
        blockEnds.add(JmhLog.exitReason(process.onExit().join().exitValue(), List.copyOf(lastLines)));
    }

    @Override
    public void close() {
        processes.close();
        try {
            reader.join(READER_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.fizeau.studies.consensus;

import io.fizeau.bench.common.settings.JvmExit;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.NamedJava;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the process of one cluster node running, as a service manager would: whenever it exits, a new process recovers from the
 * log. Thread-safe.
 */
final class NodeSupervisor implements AutoCloseable {
    /** The pause before the restart of a node that failed by itself, for example on a full disk. */
    private static final long RESTART_DELAY_MS = 200;

    private static final long EXIT_TIMEOUT_MS = 4_000;

    private final int nodeId;
    private final NodePlacement placement;
    private final CompletableFuture<List<Integer>> allPorts;
    private final CompletableFuture<NodeOffer> offer = new CompletableFuture<>();
    private final Thread thread;

    // All guarded by this.
    private @Nullable Process process;
    private boolean isReady;
    private boolean isHeld;
    private boolean isClosed;
    private long readyNs;
    private final Deque<String> unexplainedExits = new ArrayDeque<>(); // the cause of each
    private long awaitedSequence = -1;
    private OptionalLong appliedNs = OptionalLong.empty();
    private String stateChecksum = "";
    // What the current process reported.
    private String fatalError = "";
    private String firstError = "";
    private String lastOutput = "";

    /**
     * What a node reports before it starts.
     *
     * @param port its first port.
     * @param cpuCount the CPUs that it may use.
     * @param jvm the description of its JVM.
     * @param jvmArgs its JVM options.
     */
    record NodeOffer(int port, int cpuCount, String jvm, String jvmArgs) {}

    /** Starts the node's process, which waits for the ports of all nodes. */
    NodeSupervisor(final int nodeId, final NodePlacement placement, final CompletableFuture<List<Integer>> allPorts) {
        this.nodeId = nodeId;
        this.placement = placement;
        this.allPorts = allPorts;
        this.thread = new Thread(this::supervise, "fizeau-supervisor-" + nodeId);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the offer of the first process; it completes exceptionally if that process exits before. */
    CompletableFuture<NodeOffer> offer() {
        return offer;
    }

    synchronized boolean isReady() {
        return isReady;
    }

    /** Returns the time at which the current process became ready. */
    synchronized long readyNs() {
        return readyNs;
    }

    /** Attributes up to this many exits to a fault, and returns how many there were. */
    synchronized int explainExits(final int maxCount) {
        final int count = Math.min(maxCount, unexplainedExits.size());
        for (int i = 0; i < count; i++) {
            unexplainedExits.remove();
        }
        return count;
    }

    synchronized boolean hasUnexplainedExit() {
        return !unexplainedExits.isEmpty();
    }

    /** Returns the checksum of the store in the last report that {@link #awaitApplied} requested. */
    synchronized String stateChecksum() {
        return stateChecksum;
    }

    /** Returns the ID of the current process, which must be local. */
    synchronized long pid() {
        return NamedJava.jvmOf(Objects.requireNonNull(process)).pid();
    }

    /** Returns the cause of the first unexplained exit, or else what the current process reported; may be empty. */
    synchronized String diagnosis() {
        final String cause = unexplainedExits.isEmpty() ? reportedError() : unexplainedExits.element();
        return cause.isEmpty() ? "" : "node " + nodeId + ": " + cause;
    }

    private String reportedError() {
        if (!fatalError.isEmpty()) {
            return fatalError;
        }
        return firstError.isEmpty() ? lastOutput : firstError;
    }

    /** Starts the script of a fault. Until {@link #release()}, the node is not restarted. */
    synchronized Process inject(final NodeAction action, final Duration duration) throws IOException {
        if (!isReady) {
            throw new IOException("node " + nodeId + " is not running");
        }
        isHeld = true;
        return placement.inject(nodeId, Objects.requireNonNull(process), action, duration);
    }

    /** Allows a restart. */
    synchronized void release() {
        isHeld = false;
        notifyAll();
    }

    /** Asks the node, also after a restart, to report when it has applied a command with at least this sequence number. */
    synchronized void awaitApplied(final long sequence) {
        awaitedSequence = sequence;
        appliedNs = OptionalLong.empty();
        if (isReady) {
            send(NodeControl.AWAIT + ' ' + sequence);
        }
    }

    /** Returns the time of the report that {@link #awaitApplied} requested, or empty if it is outstanding. */
    synchronized OptionalLong appliedNs() {
        return appliedNs;
    }

    /** Asks the node to exit, without waiting. */
    synchronized void beginClose() {
        isClosed = true;
        notifyAll();
        if (process != null) {
            CloseHelper.quietClose(process.getOutputStream());
        }
    }

    /** Waits until the node has exited, and kills it after a timeout. */
    @Override
    public void close() {
        beginClose();
        try {
            thread.join(EXIT_TIMEOUT_MS);
            kill();
            thread.join(EXIT_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    private void supervise() {
        try {
            for (Process current = start(); current != null; current = start()) {
                readOutput(current);
                final int exitStatus = current.waitFor();
                if (!offer.isDone()) {
                    throw new IOException("its process exited");
                }
                awaitRestart(exitStatus);
            }
        } catch (final IOException | InterruptedException | RuntimeException e) {
            offer.completeExceptionally(e);
            onOutput("cannot start the process: " + e.getMessage(), false);
        }
    }

    private synchronized @Nullable Process start() throws IOException {
        if (isClosed) {
            return null;
        }
        process = placement.start(nodeId, offer.isDone() ? offer.join().port() : 0);
        return process;
    }

    private void readOutput(final Process current) {
        try (BufferedReader lines = current.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                onLine(line);
            }
        } catch (final IOException e) {
            onOutput("its output ended: " + e.getMessage(), false);
        }
    }

    private synchronized void onLine(final String line) {
        final String[] words = line.split(" ", 4);
        switch (words[0]) {
            case NodeControl.RESERVED -> {
                final String[] jvm = words[3].split("\t", 2);
                offer.complete(new NodeOffer(
                        Integer.parseInt(words[1]), Integer.parseInt(words[2]), jvm[0], jvm.length > 1 ? jvm[1] : ""));
                final CompletableFuture<Void> unused = allPorts.thenAccept(this::sendPorts);
            }
            case NodeControl.READY -> {
                isReady = true;
                readyNs = System.nanoTime();
                if (awaitedSequence >= 0 && appliedNs.isEmpty()) {
                    send(NodeControl.AWAIT + ' ' + awaitedSequence);
                }
            }
            case NodeControl.APPLIED -> {
                if (Long.parseLong(words[1]) == awaitedSequence) {
                    appliedNs = OptionalLong.of(System.nanoTime());
                    stateChecksum = words[2];
                }
            }
            case NodeControl.FAILED ->
                fatalError = line.substring(NodeControl.FAILED.length()).strip();
            case NodeControl.ERROR ->
                firstError = firstError.isEmpty()
                        ? line.substring(NodeControl.ERROR.length()).strip()
                        : firstError;
            default -> onOutput(line, true);
        }
    }

    private synchronized void onOutput(final String line, final boolean replacesEarlier) {
        if (replacesEarlier || lastOutput.isEmpty()) {
            lastOutput = line;
        }
    }

    private synchronized void awaitRestart(final int exitStatus) throws InterruptedException {
        isReady = false;
        unexplainedExits.add(
                fatalError.isEmpty()
                        ? JvmExit.status(exitStatus) + (reportedError().isEmpty() ? "" : ", after: " + reportedError())
                        : fatalError);
        fatalError = "";
        firstError = "";
        lastOutput = "";
        final long restartNs = System.nanoTime() + (isHeld ? 0 : TimeUnit.MILLISECONDS.toNanos(RESTART_DELAY_MS));
        while (!isClosed && (isHeld || System.nanoTime() - restartNs < 0)) {
            wait(RESTART_DELAY_MS);
        }
    }

    private void sendPorts(final List<Integer> ports) {
        send(NodeControl.START + ' ' + ports.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private synchronized void send(final String line) {
        try {
            HeartbeatInputStream.sendLine(Objects.requireNonNull(process), line);
        } catch (final IOException e) {
            onOutput("its input is closed: " + e.getMessage(), false);
        }
    }
}

package io.fizeau.validation.peer;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Alternates the iterations of Fizeau's forks with the samples of a reference, so that both meet the same host speed. Each is
 * stopped while the other runs. The reference stays warm for all forks.
 */
public final class Alternation implements AutoCloseable {
    private final Map<Long, List<PeerSample>> samplesByFork = new LinkedHashMap<>();
    private final FutureTask<Void> task = new FutureTask<>(this::serve);
    private final ServerSocket listener;
    private final Peer peer;

    /** Starts the reference, which the caller closes, and blocks until it is warm. */
    public Alternation(Peer peer, PeerLoad load, int messageBytes) throws Exception {
        this.peer = peer;
        peer.prepare(load, messageBytes);
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        new Thread(task, "alternation").start();
    }

    /** Returns the JMH option that makes a fork take part. */
    public String jmhOption() {
        return "-prof " + AlternationProfiler.class.getName() + ':' + listener.getLocalPort();
    }

    /** Ends the alternation, and returns the reference's samples for each fork. */
    public List<List<PeerSample>> finish() throws Exception {
        close();
        task.get();
        return List.copyOf(samplesByFork.values());
    }

    private Void serve() throws Exception {
        try (listener) {
            while (true) {
                try (Socket fork = listener.accept()) {
                    DataInputStream in = new DataInputStream(fork.getInputStream());
                    ProcessHandle process = ProcessHandle.of(in.readLong()).orElseThrow();
                    if (in.readBoolean()) {
                        sampleInsteadOf(process);
                    }
                } catch (SocketException e) {
                    if (listener.isClosed()) {
                        return null;
                    }
                    throw e;
                }
            }
        }
    }

    private void sampleInsteadOf(ProcessHandle fork) throws Exception {
        List<ProcessHandle> processes =
                Stream.concat(Stream.of(fork), fork.descendants()).toList();
        PeerProcess.signal("STOP", processes.stream());
        try {
            samplesByFork.computeIfAbsent(fork.pid(), pid -> new ArrayList<>()).add(peer.resumeForSample());
        } finally {
            PeerProcess.signal("CONT", processes.stream());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

package io.fizeau.validation.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A program of {@code bench/validation/peers}. */
public final class DirectLoop extends Peer {
    private static final Duration LEAD_IN = Duration.ofMillis(30);
    private static final int TIME = 0;
    private static final int COUNT = 1;
    private static final int CPU = 2;
    private static final int MEDIAN = 3;
    private static final int MEAN = 4;
    private static final int P99 = 5;

    private final Path home;
    private final String name;
    private final String classPath;
    private final String properties;
    private final Duration warmUp;
    private List<PeerProcess> sides = List.of();
    private boolean isRoundTrip;

    /** Compiles a loop, with only its libraries on the class path. */
    public DirectLoop(Path home, String name, String libraries, String properties, int warmUpSeconds)
            throws IOException {
        this.home = home;
        this.name = name;
        this.classPath = compile(home, name, libraries);
        this.properties = properties;
        this.warmUp = Duration.ofSeconds(warmUpSeconds);
    }

    @Override
    void start(PeerLoad load, int messageBytes) throws IOException, InterruptedException {
        isRoundTrip = load == PeerLoad.ROUND_TRIP;
        String common = " %s -Dbytes=%d -DroundTrip=%b -DbatchBytes=%d -Dcredits=%s peers.%s"
                .formatted(
                        properties,
                        messageBytes,
                        isRoundTrip,
                        load.batchBytes(messageBytes),
                        Files.createTempFile(home, "credits", ""),
                        name);
        PeerProcess server = java(classPath, "-Dport=0 -Dcpu=" + CPUS.server().orElseThrow() + common);
        int port = (int) server.await("^port (\\d+)")[0];
        sides = List.of(
                server,
                java(classPath, "-Dport=" + port + " -Dcpu=" + CPUS.client().orElseThrow() + common));
        warmUpFor(warmUp.dividedBy(2));
        // The first stop takes new branches in a library's timers, and so deoptimises its code.
        signal("STOP");
        runFor(Duration.ofSeconds(1));
        signal("CONT");
        warmUpFor(warmUp.dividedBy(2));
    }

    /** Returns the class path of the compiled program. */
    public String classPath() {
        return classPath;
    }

    /** Runs a program that is no loop, and returns the number that it prints after a label. */
    public double runOnce(String arguments, String label) throws IOException {
        return runOnce("env", arguments, '^' + label + " (\\S+)")[0];
    }

    /** Runs such a program through a command, for example in a network namespace. Returns the groups of a pattern in its output. */
    public double[] runOnce(String wrapper, String arguments, String pattern) throws IOException {
        return java(wrapper, classPath, properties + ' ' + cpuProperties() + " peers." + name + ' ' + arguments)
                .await(pattern);
    }

    private void warmUpFor(Duration time) throws IOException {
        for (long endNs = System.nanoTime() + time.toNanos(); System.nanoTime() - endNs < 0; ) {
            sample();
        }
    }

    @Override
    PeerSample sample() throws IOException {
        runFor(LEAD_IN);
        double[] client = read(sides.get(1));
        double[] server = read(sides.get(0));
        long startPackets = loopbackPackets();
        runFor(sampleTime());
        long packets = loopbackPackets() - startPackets;
        double[] serverEnd = read(sides.get(0));
        double[] clientEnd = read(sides.get(1));
        double messagesPerNs = perNs(server, serverEnd, COUNT);
        return new PeerSample(
                isRoundTrip ? clientEnd[MEDIAN] : 1e9 * messagesPerNs,
                clientEnd[MEAN],
                clientEnd[P99],
                (perNs(server, serverEnd, CPU) + perNs(client, clientEnd, CPU)) / messagesPerNs,
                packets / (serverEnd[COUNT] - server[COUNT]));
    }

    private static long loopbackPackets() throws IOException {
        return Long.parseLong(Files.readString(Path.of("/sys/class/net/lo/statistics/tx_packets"))
                .strip());
    }

    private static double perNs(double[] start, double[] end, int field) {
        return (end[field] - start[field]) / (end[TIME] - start[TIME]);
    }

    private static double[] read(PeerProcess side) throws IOException {
        if (side.process.isAlive()) {
            side.writeLine("");
        }
        return side.await("^sample" + " (\\S+)".repeat(P99 + 1));
    }

    @Override
    public String toString() {
        return name;
    }
}

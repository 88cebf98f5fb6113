package io.fizeau.bench.suite.baseline;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.bench.jmh.Figure.IterationFigures;
import io.fizeau.bench.jmh.NoiseWatch;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.server.Server;
import io.fizeau.bench.server.ServerProcess;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerStatistics;
import io.fizeau.bench.suite.baseline.AeronEnd.AeronStreams;
import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import io.fizeau.bench.suite.baseline.TcpNioPingPong.TcpChannels;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Sends;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of a hand-written loop: its server in a process of its own, and the near end in this JVM, with the calling thread
 * pinned. Used by one thread, the one that measures.
 */
public final class BaselineTrial implements AutoCloseable {
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(10);

    private final LoopSettings settings;
    private final CpuSet allowed = CpuAffinity.allowed();
    private final @Nullable AeronEnd udp;
    private final RingPingPong.@Nullable Server rings;
    private final Server server;
    private @Nullable AutoCloseable near;
    private @Nullable ServerStatistics atBegin;

    private BaselineTrial(final LoopSettings settings, final String clientCpu, final String serverCpu) {
        this.settings = settings;
        final CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, allowed);
        this.udp = settings.loop() == Loop.AERON_UDP ? AeronEnd.ofUdpClient(settings) : null;
        try {
            final ServerSettings where = new ServerSettings(placement.server(), allowed, Idle.SPIN);
            final Address client = udp == null ? HostPort.loopback() : udp.address();
            this.rings = settings.loop() == Loop.INPROC ? new RingPingPong.Server(settings) : null;
            this.server = rings != null
                    ? new BaselineServer(where, threads -> rings)
                    : ServerProcess.start(BaselineServer.class, BaselineServer.arguments(settings, client, where));
        } catch (final RuntimeException | Error e) {
            CloseHelper.close(udp);
            throw e;
        }
        note(placement.pinClient());
    }

    /**
     * Starts the server of a loop of round trips, and pins the calling thread.
     *
     * @param loop over what it runs.
     * @param messageBytes the length of each message, header included.
     * @param clientCpu the measuring thread's processor: auto, none or a number.
     * @param serverCpu the serving thread's processor: the same.
     * @return both ends, which the caller closes.
     * @throws TransportException if a setting is wrong or the server does not come up.
     */
    public static BaselineTrial ofRoundTrips(
            final Loop loop, final int messageBytes, final String clientCpu, final String serverCpu) {
        return new BaselineTrial(new LoopSettings(loop, false, Sends.EACH, messageBytes), clientCpu, serverCpu);
    }

    /**
     * Starts the server of a one-way loop, and pins the calling thread.
     *
     * @param loop over what it runs.
     * @param sends whether messages travel together.
     * @param messageBytes the length of each message, header included.
     * @param clientCpu the measuring thread's processor: auto, none or a number.
     * @param serverCpu the serving thread's processor: the same.
     * @return both ends, which the caller closes.
     * @throws TransportException if a setting is wrong or the server does not come up.
     */
    public static BaselineTrial ofOneWay(
            final Loop loop,
            final Sends sends,
            final int messageBytes,
            final String clientCpu,
            final String serverCpu) {
        return new BaselineTrial(new LoopSettings(loop, true, sends, messageBytes), clientCpu, serverCpu);
    }

    /**
     * Connects the near end; the first messages, checked to the last byte, have made their round trip.
     *
     * @return the loop, which is closed with this.
     */
    public RoundTrips connectRoundTrips() {
        final SpinTimeout patience = new SpinTimeout(server);
        try {
            final RoundTrips loop = switch (settings.loop()) {
                case TCP_BLOCKING ->
                    new TcpBlockingPingPong.Client(
                            settings,
                            new Socket(tcpAddress().host(), tcpAddress().port()),
                            patience);
                case TCP_NIO -> new TcpNioPingPong.Client(settings, TcpChannels.connect(tcpAddress()), patience);
                case AERON_UDP, AERON_IPC -> {
                    final AeronEnd end = aeron();
                    yield new AeronPingPong.Client(settings, end, connect(end), patience);
                }
                case INPROC -> new RingPingPong.Client(settings, Objects.requireNonNull(rings), patience);
            };
            near = loop;
            for (int i = 0; i < Frames.VERIFIED_MESSAGES; i++) {
                loop.roundTrip();
            }
            return loop;
        } catch (final IOException e) {
            throw patience.failure("the connection to the server does not open: " + e.getMessage(), e);
        }
    }

    /**
     * Connects the near end; the first messages, checked to the last byte, have arrived.
     *
     * @return the loop, which is closed with this.
     */
    public OneWay connectOneWay() {
        final SpinTimeout patience = new SpinTimeout(server);
        try {
            final OneWay loop;
            if (settings.loop().isAeron()) {
                final AeronEnd end = aeron();
                loop = new AeronOneWay.Client(settings, end, connect(end), patience);
            } else {
                loop = new TcpNioOneWay.Client(settings, TcpChannels.connect(tcpAddress()), patience);
            }
            near = loop;
            loop.advance(Frames.VERIFIED_MESSAGES);
            loop.drain();
            return loop;
        } catch (final IOException e) {
            throw patience.failure("the connection to the server does not open: " + e.getMessage(), e);
        }
    }

    /** To be called before an iteration. */
    public void beginIteration() {
        NoiseWatch.startTiming(server);
        atBegin = server.statistics().orElse(null);
    }

    /** To be called after an iteration: leaves the server's figures for the profiler. */
    public void endIteration() {
        final Optional<ServerStatistics> now = server.statistics();
        NoiseWatch.stopTiming(server);
        if (now.isPresent() && atBegin != null) {
            IterationFigures.leave(now.get().since(atBegin));
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(near, server, udp);
        // The thread is JMH's, and may go on to another trial.
        CpuAffinity.set(allowed);
    }

    private HostPort tcpAddress() {
        return (HostPort) server.address();
    }

    private AeronEnd aeron() {
        return udp != null ? udp : AeronEnd.ofIpcClient(settings, server.address());
    }

    private AeronStreams connect(final AeronEnd end) {
        final long startNs = System.nanoTime();
        final AeronStreams streams =
                end.connect(server.address(), () -> server.isAlive() && System.nanoTime() - startNs < CONNECT_NS);
        if (streams == null) {
            end.close();
            throw new TransportException(
                    NextStep.FAIL_RUN,
                    server.explain(
                            "the server does not answer within " + TimeUnit.NANOSECONDS.toMillis(CONNECT_NS) + " ms"));
        }
        return streams;
    }

    private void note(final String clientCpu) {
        final Map<String, String> notes = JvmNotes.of("client");
        notes.put("clientCpu", clientCpu);
        notes.put("clientWaits", settings.loop() == Loop.TCP_BLOCKING ? "blocks" : "spin");
        notes.put("serverWaits", settings.loop() == Loop.TCP_BLOCKING ? "blocks" : "spin");
        notes.put("server", rings == null ? "process" : "thread");
        notes.putAll(server.notes());
        notes.put("allowedCpus", allowed.toString());
        BenchProperties.read().notes().ifPresent(path -> ForkFiles.write(path, notes));
    }

    /** The near end of a loop with one message in flight. A fork loads one implementation only, so a call costs nothing. */
    public interface RoundTrips extends AutoCloseable {
        /**
         * Sends one message and waits for its answer.
         *
         * @return its sequence, so that a benchmark has something to consume.
         */
        long roundTrip();

        @Override
        void close();
    }

    /** The near end of a one-way stream. A fork loads one implementation only, so a call costs nothing. */
    public interface OneWay extends AutoCloseable {
        /**
         * Goes on until the far end has acknowledged so many messages more than after the last call.
         *
         * @param messages how many.
         * @return how many are acknowledged since the start.
         */
        long advance(long messages);

        /** Waits until all that was sent is acknowledged; the next {@link #advance} starts from there. */
        void drain();

        @Override
        void close();
    }
}

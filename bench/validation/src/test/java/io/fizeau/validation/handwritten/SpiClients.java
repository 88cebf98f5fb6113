package io.fizeau.validation.handwritten;

import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.fixture.StreamTrial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.CreditBasedStream;
import io.fizeau.bench.protocol.MessageCheck;

/**
 * The load generators of the suites, behind the interfaces of the hand-written loops. One benchmark method then measures
 * either, so that the two can be compared in time slices. Each client owns its server, and is confined to the measuring thread.
 */
public final class SpiClients {
    private SpiClients() {}

    /** Starts a server and returns the client of the {@code roundtrip} suite, which the caller closes. */
    public static RoundTripClient roundTrips(final TrialSettings settings) {
        final ClosedLoopTrial trial = ClosedLoopTrial.open(settings);
        final ClosedLoop loop = trial.loop();
        loop.begin(MessageCheck.SEQUENCE);
        return new RoundTripClient() {
            @Override
            public long roundTrip() {
                return loop.roundTrip();
            }

            @Override
            public void close() {
                try (trial) {
                    loop.endPhase();
                }
            }
        };
    }

    /** Starts a server and returns the client of the {@code throughput} suite, which the caller closes. */
    public static ThroughputClient oneWay(final TrialSettings settings) {
        final StreamTrial trial = StreamTrial.open(settings);
        final CreditBasedStream stream = trial.stream();
        stream.begin(MessageCheck.SEQUENCE);
        return new ThroughputClient() {
            @Override
            public long advance(final long messageCount) {
                return stream.advance(messageCount);
            }

            @Override
            public void drain() {
                stream.endPhase();
                stream.begin(MessageCheck.SEQUENCE);
            }

            @Override
            public void close() {
                trial.close();
            }
        };
    }
}

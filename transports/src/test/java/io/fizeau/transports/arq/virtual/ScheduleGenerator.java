package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.BlackoutWindow;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LossModel;
import io.fizeau.transports.link.impair.PathImpairment;
import io.fizeau.transports.link.impair.PathLimits;
import io.fizeau.transports.link.impair.RateLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Generates a random {@link SimulationSchedule}. Each fault type is absent from most schedules, and all combinations occur. */
final class ScheduleGenerator {
    static final long US = 1_000;
    static final long MS = 1_000_000;
    static final long SECOND = 1_000_000_000;

    /** Long enough for the backoff after any run of consecutive losses. */
    private static final long LONG_IDLE_NS = 1_000 * SECOND;

    private static final long SHORT_IDLE_NS = 8 * SECOND;
    private static final long CONNECT_NS = 2_000_000 * SECOND;
    private static final int MAX_CONTROL_BYTES = 512;
    private static final int PACKETS = 96;
    private static final int FRAMING_BYTES = 42;
    private static final int MAX_LOSS_PPM = 200_000;
    private static final int LOW_LOSS_PPM = 10_000;
    private static final int WRAP_DISTANCE = 40;

    private final long seed;
    private final ReliabilityProtocolFactory kind;
    private final SeededRandom random;
    private final boolean isShortIdle;
    private final int payload;
    private final int datagram;

    ScheduleGenerator(final long seed, final ReliabilityProtocolFactory kind) {
        this.seed = seed;
        this.kind = kind;
        random = new SeededRandom(seed);
        isShortIdle = random.isOneIn(8);
        payload = random.isOneIn(10) ? random.nextIntBetween(8, 12) : random.nextIntBetween(8, 120);
        datagram = kind.overheadBytes() + payload;
    }

    SimulationSchedule generate() {
        final int maxMessageBytes = kind.supportsFragmentation()
                ? random.nextIntBetween(0, 4 * payload)
                : random.nextIntBetween(0, payload - Integer.BYTES);
        final SessionSettings settings = new SessionSettings(
                kind,
                maxMessageBytes,
                datagram,
                random.isOneIn(4) ? random.nextIntBetween(2, 4) : random.nextIntBetween(2, 64),
                random.isOneIn(3),
                false,
                CONNECT_NS,
                isShortIdle ? SHORT_IDLE_NS : LONG_IDLE_NS);
        final PathImpairment forward = impairedPath(MAX_LOSS_PPM);
        final PathImpairment reverse = switch (random.nextInt(4)) {
            case 0 -> forward;
            case 1 -> cleanPath(forward.delayNs()); // impaired in one direction only
            default -> impairedPath(MAX_LOSS_PPM);
        };
        final boolean isSwapped = random.isOneIn(2);
        return new SimulationSchedule(
                seed,
                settings,
                new Impairment(
                        isSwapped ? reverse : forward,
                        isSwapped ? forward : reverse,
                        random.nextLong(),
                        true,
                        List.of()),
                new PathLimits(PACKETS, Math.max(datagram, MAX_CONTROL_BYTES), 0, FRAMING_BYTES),
                windows(6, maxBlackoutNs()),
                windows(6, maxBlackoutNs()),
                start(),
                initialSequence(),
                initialSequence(),
                traffic(maxMessageBytes, false),
                traffic(
                        maxMessageBytes,
                        random.isOneIn(3) && ExpectedDelivery.of(kind).isReliable()),
                random.isOneIn(2) ? 1 : random.nextIntBetween(2, 16),
                random.isOneIn(5) ? random.nextIntBetween(1_000, isShortIdle ? LOW_LOSS_PPM : 300_000) : 0,
                random.isOneIn(2));
    }

    private long maxBlackoutNs() {
        return isShortIdle ? SECOND : 4 * SECOND;
    }

    private PathImpairment impairedPath(final int maxLostPpm) {
        final long delay = delay();
        final boolean reorders = random.isOneIn(3);
        final boolean isSlow = random.isOneIn(5);
        return new PathImpairment(
                loss(isShortIdle ? LOW_LOSS_PPM : maxLostPpm),
                List.of(),
                List.of(),
                delay,
                random.isOneIn(3) ? (long) (delay * (random.nextInt(100) / 100.0)) : 0,
                reorders ? random.nextIntBetween(10_000, 300_000) : 0,
                reorders ? random.nextIntBetween(1, 12) : 0,
                reorders ? random.nextDurationNs(10 * US, 20 * MS) : 0,
                random.isOneIn(4) ? random.nextIntBetween(1_000, 300_000) : 0,
                random.isOneIn(4) ? random.nextIntBetween(1_000, isShortIdle ? LOW_LOSS_PPM : 100_000) : 0,
                isSlow
                        ? Optional.of(RateLimit.dropTail(
                                random.nextDurationNs(500_000, 1_000_000_000),
                                (long) random.nextIntBetween(3, 40)
                                        * (Math.max(datagram, MAX_CONTROL_BYTES) / 2 + FRAMING_BYTES)))
                        : Optional.empty());
    }

    private PathImpairment cleanPath(final long delayNs) {
        return PathImpairment.of(delayNs, 0, 0, 0);
    }

    private long delay() {
        return random.isOneIn(6) ? 0 : random.nextDurationNs(US, 20 * MS);
    }

    private LossModel loss(final int maxPpm) {
        final int ppm = random.nextIntBetween(1_000, maxPpm);
        return switch (random.nextInt(6)) {
            case 0, 1 -> new LossModel.NoLoss();
            case 2, 3 -> new LossModel.BernoulliLoss(ppm);
            case 4 -> new LossModel.TimedBurstLoss(ppm, random.nextDurationNs(100 * US, 50 * MS));
            default -> new LossModel.BurstLoss(ppm, 1 + random.nextInt(100) / 100.0);
        };
    }

    /** Returns one to three time windows with probability 1/oneIn, otherwise none. */
    private List<BlackoutWindow> windows(final int oneIn, final long maxNs) {
        final List<BlackoutWindow> windows = new ArrayList<>();
        if (random.isOneIn(oneIn)) {
            for (int i = random.nextIntBetween(1, 3); i > 0; i--) {
                windows.add(new BlackoutWindow(
                        random.nextDurationNs(US, 400 * MS), random.nextDurationNs(100 * US, maxNs)));
            }
        }
        windows.sort(Comparator.comparingLong(BlackoutWindow::startNs));
        return windows;
    }

    private long start() {
        return switch (random.nextInt(3)) {
            case 0 -> 0;
            case 1 -> -random.nextDurationNs(US, SECOND); // the clock passes zero
            default -> random.nextLong() >> 2;
        };
    }

    private int initialSequence() {
        return switch (random.nextInt(4)) {
            case 0 -> (int) random.nextLong();
            case 1 -> Integer.MAX_VALUE - random.nextInt(WRAP_DISTANCE);
            default -> -1 - random.nextInt(WRAP_DISTANCE);
        };
    }

    private Traffic traffic(final int maxMessageBytes, final boolean isResponder) {
        final boolean isPaced = random.isOneIn(2);
        return new Traffic(
                random.nextLong(),
                random.isOneIn(6) ? 0 : random.nextIntBetween(1, 40),
                maxMessageBytes,
                isPaced ? random.nextIntBetween(1, 8) : Integer.MAX_VALUE,
                isPaced ? random.nextDurationNs(US, 100 * MS) : 0,
                isResponder,
                random.isOneIn(2) ? random.nextIntBetween(1, 6) : Integer.MAX_VALUE,
                windows(4, 2 * SECOND),
                random.isOneIn(5) ? random.nextIntBetween(10_000, 500_000) : 0);
    }
}

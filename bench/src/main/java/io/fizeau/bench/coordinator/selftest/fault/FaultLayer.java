package io.fizeau.bench.coordinator.selftest.fault;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A layer that injects pauses, CPU contention or loss at one end of a connection. It is not a built-in layer: the
 * validation loads it as a plug-in whose class path contains {@link FaultControl#RESOURCE_NAME}. Stateless.
 */
public final class FaultLayer implements TransformLayer {
    private static final Option<FaultAction> ACTION =
            Option.choice("action", FaultAction.class, FaultAction.NONE, "how the sender is delayed");
    private static final Option<FaultLocation> LOCATION =
            Option.choice("in", FaultLocation.class, FaultLocation.CLIENT, "the side that injects the fault");
    private static final Option<Integer> PAUSE_US =
            Option.integer("us", 0, 0, 1_000_000, "the duration of a spin or sleep in microseconds");
    private static final Option<Integer> PAUSE_EVERY =
            Option.integer("every", 0, 0, 1_000_000, "the number of sends per pause; 0 disables these pauses");
    private static final Option<Integer> PERIOD_US = Option.integer(
            "periodUs",
            0,
            0,
            100_000_000,
            "the time in microseconds from the start of one pause until the next send that pauses; 0 disables the timer");
    private static final Option<Integer> DROP_EVERY = Option.integer(
            "dropEvery", 0, 0, 1_000_000, "the number of received messages per dropped message; 0 disables loss");

    /** Creates the layer; called by the service loader. */
    public FaultLayer() {}

    @Override
    public String name() {
        return "fault";
    }

    @Override
    public String description() {
        return "injects pauses, CPU contention or loss";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(ACTION, LOCATION, PAUSE_US, PAUSE_EVERY, PERIOD_US, DROP_EVERY);
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees below) {
        final Guarantees guarantees = TransformLayer.super.guarantees(settings, below);
        return settings.get(DROP_EVERY) == 0 ? guarantees : guarantees.without(Guarantee.RELIABLE);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final FaultControl control = new FaultControl(controlFile());
        final boolean isInClient = settings.get(LOCATION) == FaultLocation.CLIENT;
        final Settings noFaults = Settings.of(name(), options(), Map.of());
        return isConnecting -> new Injector(isConnecting == isInClient ? settings : noFaults, control);
    }

    private static Path controlFile() {
        try {
            return Path.of(Objects.requireNonNull(
                            FaultLayer.class.getResource('/' + FaultControl.RESOURCE_NAME), FaultControl.RESOURCE_NAME)
                    .toURI());
        } catch (final URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class Countdown {
        private final long period;
        private long remaining; // written by the sending or the receiving thread, never both

        Countdown(final int messages) {
            period = messages == 0 ? Long.MAX_VALUE : (long) messages * FaultControl.THROTTLE_FACTOR;
            remaining = period;
        }

        boolean decrementAndCheck(final int step) {
            remaining -= step;
            if (remaining > 0) {
                return false;
            }
            remaining = period;
            return true;
        }
    }

    private static final class Injector implements Transform {
        private final FaultControl control;
        private final FaultAction action;
        private final long pauseNs;
        private final long periodNs;
        private long lastPauseStartNs = System.nanoTime(); // written by the sending thread
        private final Countdown pauseCountdown;
        private final Countdown dropCountdown;
        private volatile boolean isClosed; // written by close

        Injector(final Settings settings, final FaultControl control) {
            this.control = control;
            action = settings.get(ACTION);
            pauseNs = settings.get(PAUSE_US) * 1_000L;
            periodNs = settings.get(PERIOD_US) * 1_000L;
            pauseCountdown = new Countdown(settings.get(PAUSE_EVERY));
            dropCountdown = new Countdown(settings.get(DROP_EVERY));
            if (action == FaultAction.THREAD) {
                // Like a third-party library's thread, this thread bypasses the node's thread factory and inherits its
                // creator's CPU affinity.
                final Thread thread = new Thread(this::spinUntilClosed, "fault-background");
                thread.setDaemon(true);
                thread.start();
            }
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            if (pauseCountdown.decrementAndCheck(control.countdownStep())
                    || (periodNs > 0 && System.nanoTime() - lastPauseStartNs >= periodNs)) {
                pause();
            }
            target.putBytes(0, message, offset, length);
            return length;
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            message.wrap(encoded, offset, length);
            return dropCountdown.decrementAndCheck(control.countdownStep())
                    ? DecodeResult.DROPPED
                    : DecodeResult.MESSAGE;
        }

        @Override
        public String rejectionReason() {
            return "injected loss";
        }

        @Override
        public void close() {
            isClosed = true;
        }

        private void pause() {
            final long startNs = System.nanoTime();
            lastPauseStartNs = startNs;
            if (action == FaultAction.GC) {
                System.gc();
            }
            long elapsedNs = System.nanoTime() - startNs;
            while (elapsedNs < pauseNs) {
                if (action == FaultAction.SLEEP) {
                    LockSupport.parkNanos(pauseNs - elapsedNs);
                }
                elapsedNs = System.nanoTime() - startNs;
            }
            control.logPause(elapsedNs);
        }

        private void spinUntilClosed() {
            while (!isClosed) {
                Thread.onSpinWait();
            }
        }
    }
}

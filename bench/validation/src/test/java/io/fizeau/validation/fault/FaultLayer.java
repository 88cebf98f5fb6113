package io.fizeau.validation.fault;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A layer that pauses the client's sends, or the server's receives. It is not a built-in layer: {@link FaultPlugin} installs it. Stateless. */
public final class FaultLayer implements TransformLayer {
    private static final Option<FaultAction> ACTION =
            Option.choice("action", FaultAction.class, FaultAction.SPIN, "how the sender is delayed");
    private static final Option<Integer> PAUSE_US =
            Option.integer("us", 0, 0, 1_000_000, "the duration of a pause in microseconds");
    private static final Option<Integer> PERIOD_US = Option.integer(
            "periodUs",
            0,
            0,
            100_000_000,
            "the time in microseconds from the start of one pause until the next send that pauses; 0 pauses every send");

    private static final Option<Boolean> IN_RECEIVER =
            Option.flag("receiver", false, "pause in the server's receives instead");

    private static final Option<Boolean> ONCE =
            Option.flag("once", false, "pause only in the first send of each connection");
    private static final Option<String> LOG =
            Option.text("log", "", "a file that gets the duration of each pause in nanoseconds, one per line");

    /** Creates the layer; called by the service loader. */
    public FaultLayer() {}

    @Override
    public String name() {
        return "fault";
    }

    @Override
    public String description() {
        return "pauses the client's sends";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(ACTION, PAUSE_US, PERIOD_US, IN_RECEIVER, ONCE, LOG);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final Settings noFaults = Settings.of(name(), options(), Map.of());
        return isConnecting -> new Injector(isConnecting != settings.get(IN_RECEIVER) ? settings : noFaults);
    }

    private static final class Injector implements Transform {
        private final FaultAction action;
        private final long pauseNs;
        private final long periodNs;
        private final boolean isInReceiver;
        private final boolean isOnce;
        private final String log;
        private boolean hasPaused; // written by the pausing thread
        private long lastPauseStartNs = System.nanoTime(); // written by the pausing thread

        Injector(final Settings settings) {
            isInReceiver = settings.get(IN_RECEIVER);
            isOnce = settings.get(ONCE);
            log = settings.get(LOG);
            action = settings.get(ACTION);
            pauseNs = settings.get(PAUSE_US) * 1_000L;
            periodNs = settings.get(PERIOD_US) * 1_000L;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            if (!isInReceiver && isDue()) {
                pause();
            }
            target.putBytes(0, message, offset, length);
            return length;
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            if (isInReceiver && isDue()) {
                pause();
            }
            message.wrap(encoded, offset, length);
            return DecodeResult.MESSAGE;
        }

        private boolean isDue() {
            return pauseNs > 0 && !(isOnce && hasPaused) && System.nanoTime() - lastPauseStartNs >= periodNs;
        }

        private void pause() {
            hasPaused = true;
            lastPauseStartNs = System.nanoTime();
            for (long elapsedNs = 0; elapsedNs < pauseNs; elapsedNs = System.nanoTime() - lastPauseStartNs) {
                if (action == FaultAction.SLEEP) {
                    LockSupport.parkNanos(pauseNs - elapsedNs);
                }
            }
            if (!log.isEmpty()) {
                PauseFile.append(Path.of(log), System.nanoTime() - lastPauseStartNs);
            }
        }
    }
}

package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of one direction, and defines their limits and defaults. */
final class PathImpairmentParser {
    /** The values of RFC 8289, section 4. */
    static final RateLimit.CodelSettings DEFAULT_CODEL = new RateLimit.CodelSettings(5_000_000, 100_000_000);

    private static final long MIN_CODEL_NS = 100_000;
    private static final long MIN_STEP_NS = 1_000_000;
    private static final int MAX_REORDER_PPM = 500_000;
    private static final long MAX_REORDER_DISTANCE = 64;
    private static final int DEFAULT_REORDER_DISTANCE = 1;
    private static final long MIN_HOLD_NS = 1_000;
    private static final long DEFAULT_HOLD_NS = 10_000_000;
    private static final long MAX_TIME_NS = 10_000_000_000L;
    private static final long MIN_BURST_NS = 10_000;
    private static final double MAX_BURST_PACKETS = 1_000_000;
    private static final double MIN_TRANSITION_PROBABILITY = 1e-9;
    private static final long MAX_INDEX = 1_000_000_000_000L;
    private static final int MAX_ITEMS = 10_000;
    private static final long MAX_BLACKOUT_NS = 3_600_000_000_000L;
    private static final long MIN_BITS_PER_SECOND = 1_000;
    private static final long MAX_BITS_PER_SECOND = 100_000_000_000L;
    private static final long MIN_QUEUE_BYTES = 2 << 10;
    private static final long DEFAULT_QUEUE_BYTES = 64 << 10;
    private static final long MAX_QUEUE_BYTES = 256 << 20;

    private final Map<String, ImpairmentParameter> parameters;

    private PathImpairmentParser(final Map<String, ImpairmentParameter> parameters) {
        this.parameters = parameters;
    }

    static PathImpairment parse(final Map<String, ImpairmentParameter> parameters) {
        return new PathImpairmentParser(parameters).parse();
    }

    private PathImpairment parse() {
        requireDependency("burst", "loss");
        requireDependency("jitter", "delay");
        requireDependency("distance", "reorder");
        requireDependency("hold", "reorder");
        requireDependency("queue", "rate");
        requireDependency("aqm", "rate");
        requireDependency("target", "aqm");
        requireDependency("interval", "aqm");
        requireDependency("police", "rate");
        final long delayNs = parseOrDefault("delay", 0, parameter -> parameter.timeNs(0, MAX_TIME_NS));
        final int reorderPpm = (int) parseOrDefault("reorder", 0, parameter -> parameter.ppm(MAX_REORDER_PPM));
        final long reorderDistance = parseOrDefault(
                "distance", DEFAULT_REORDER_DISTANCE, parameter -> parameter.integer(1, MAX_REORDER_DISTANCE));
        final long holdNs =
                parseOrDefault("hold", DEFAULT_HOLD_NS, parameter -> parameter.timeNs(MIN_HOLD_NS, MAX_TIME_NS));
        return new PathImpairment(
                loss(),
                drops(),
                blackouts(),
                delayNs,
                parseOrDefault("jitter", 0, parameter -> jitterNs(parameter, delayNs)),
                reorderPpm,
                reorderPpm == 0 ? 0 : (int) reorderDistance,
                reorderPpm == 0 ? 0 : holdNs,
                (int) parseOrDefault("duplicate", 0, parameter -> parameter.ppm(LossModel.MILLION)),
                (int) parseOrDefault("corrupt", 0, parameter -> parameter.ppm(LossModel.MILLION)),
                Optional.ofNullable(parameters.get("rate")).map(this::rateLimit));
    }

    private RateLimit rateLimit(final ImpairmentParameter rate) {
        final ImpairmentParameter police = parameters.get("police");
        if (police == null) {
            return new RateLimit(
                    schedule(rate),
                    parseOrDefault(
                            "queue", DEFAULT_QUEUE_BYTES, queue -> queue.bytes(MIN_QUEUE_BYTES, MAX_QUEUE_BYTES)),
                    Optional.ofNullable(parameters.get("aqm")).map(this::codel),
                    0);
        }
        for (final String name : List.of("queue", "aqm")) {
            if (parameters.containsKey(name)) {
                throw police.invalid("conflicts with " + parameters.get(name) + ": a policer has no queue");
            }
        }
        return new RateLimit(schedule(rate), 0, Optional.empty(), police.bytes(MIN_QUEUE_BYTES, MAX_QUEUE_BYTES));
    }

    private RateLimit.CodelSettings codel(final ImpairmentParameter aqm) {
        if (!aqm.value().equals(ImpairmentFormatter.CODEL)) {
            throw aqm.invalid("must be " + ImpairmentFormatter.CODEL + "; omit it for a drop-tail queue");
        }
        return new RateLimit.CodelSettings(
                parseOrDefault("target", DEFAULT_CODEL.targetNs(), target -> target.timeNs(MIN_CODEL_NS, MAX_TIME_NS)),
                parseOrDefault(
                        "interval",
                        DEFAULT_CODEL.intervalNs(),
                        interval -> interval.timeNs(MIN_CODEL_NS, MAX_TIME_NS)));
    }

    private static RateSchedule schedule(final ImpairmentParameter rate) {
        if (rate.value().startsWith(CapacityTraces.MARK)) {
            return CapacityTraces.read(rate.value().substring(CapacityTraces.MARK.length()));
        }
        if (rate.value().matches("\\d[^/;]*")) {
            return RateSchedule.constant(rate.bitsPerSecond(MIN_BITS_PER_SECOND, MAX_BITS_PER_SECOND));
        }
        final List<RateSchedule.Step> steps = new ArrayList<>();
        for (final String item : items(rate)) {
            final String[] parts = item.split("/", -1);
            if (parts.length != 2 || !new ImpairmentParameter(rate.name(), parts[1]).isTime()) {
                throw rate.invalid(
                        "must be a rate such as 50mbit, steps of a rate and a duration such as 10mbit/2s;1mbit/2s, or @FILE");
            }
            steps.add(new RateSchedule.Step(
                    new ImpairmentParameter(rate.name(), parts[0]).bitsPerSecond(0, MAX_BITS_PER_SECOND),
                    new ImpairmentParameter(rate.name(), parts[1]).timeNs(MIN_STEP_NS, MAX_BLACKOUT_NS)));
        }
        if (steps.stream().allMatch(step -> step.bitsPerSecond() < MIN_BITS_PER_SECOND)) {
            throw rate.invalid("needs a step of at least " + Quantity.BIT_RATE.format(MIN_BITS_PER_SECOND));
        }
        return RateSchedule.ofSteps(steps);
    }

    private static long jitterNs(final ImpairmentParameter jitter, final long delayNs) {
        final long ns = jitter.timeNs(0, MAX_TIME_NS);
        if (ns > delayNs) {
            throw jitter.invalid("must be at most the delay, which is " + Quantity.DURATION.format(delayNs));
        }
        return ns;
    }

    private LossModel loss() {
        final ImpairmentParameter loss = parameters.get("loss");
        final ImpairmentParameter burst = parameters.get("burst");
        final ImpairmentParameter gilbert = parameters.get("gilbert");
        if (gilbert != null) {
            if (loss != null) {
                throw gilbert.invalid("conflicts with " + loss + ": specify only one");
            }
            return gilbert(gilbert);
        }
        final int ppm = loss == null ? 0 : loss.ppm(LossModel.MILLION);
        if (burst == null) {
            return ppm == 0 ? new LossModel.NoLoss() : new LossModel.BernoulliLoss(ppm);
        }
        return burst.isTime() ? timedBursts(ppm, burst) : bursts(ppm, burst);
    }

    private static LossModel gilbert(final ImpairmentParameter gilbert) {
        final String[] parts = gilbert.value().split("/", -1);
        if (parts.length != 2) {
            throw gilbert.invalid("must be two probabilities (good-to-bad and bad-to-good), such as 0.0025/0.25");
        }
        return new LossModel.GilbertLoss(
                new ImpairmentParameter(gilbert.name(), parts[0]).decimal(MIN_TRANSITION_PROBABILITY, 1),
                new ImpairmentParameter(gilbert.name(), parts[1]).decimal(MIN_TRANSITION_PROBABILITY, 1));
    }

    private static LossModel bursts(final int ppm, final ImpairmentParameter burst) {
        final double meanBurstPackets = burst.decimal(1, MAX_BURST_PACKETS);
        final int maxPpm = (int) (LossModel.MILLION * meanBurstPackets / (1 + meanBurstPackets));
        if (ppm > maxPpm) {
            throw burst.invalid("cannot produce a loss of " + ImpairmentParameter.percentText(ppm)
                    + ": with one good packet between bursts it is at most " + ImpairmentParameter.percentText(maxPpm));
        }
        return ppm == 0 ? new LossModel.NoLoss() : new LossModel.BurstLoss(ppm, meanBurstPackets);
    }

    private static LossModel timedBursts(final int ppm, final ImpairmentParameter burst) {
        final long burstNs = burst.timeNs(MIN_BURST_NS, MAX_TIME_NS);
        if (ppm == LossModel.MILLION) {
            throw burst.invalid("needs a loss under 100%");
        }
        return ppm == 0 ? new LossModel.NoLoss() : new LossModel.TimedBurstLoss(ppm, burstNs);
    }

    private List<Long> drops() {
        final ImpairmentParameter drops = parameters.get("drops");
        if (drops == null) {
            return List.of();
        }
        final TreeSet<Long> indices = new TreeSet<>();
        for (final String item : items(drops)) {
            if (!indices.add(new ImpairmentParameter(drops.name(), item).integer(0, MAX_INDEX))) {
                throw drops.invalid("has packet " + item + " twice");
            }
        }
        return List.copyOf(indices);
    }

    private List<BlackoutWindow> blackouts() {
        final ImpairmentParameter blackout = parameters.get("blackout");
        if (blackout == null) {
            return List.of();
        }
        final List<BlackoutWindow> windows = new ArrayList<>();
        for (final String item : items(blackout)) {
            final String[] parts = item.split("\\+", -1);
            if (parts.length != 2) {
                throw blackout.invalid("must be a start and a duration, such as 2s+300ms");
            }
            windows.add(new BlackoutWindow(
                    new ImpairmentParameter(blackout.name(), parts[0]).timeNs(0, MAX_BLACKOUT_NS),
                    new ImpairmentParameter(blackout.name(), parts[1]).timeNs(1, MAX_BLACKOUT_NS)));
        }
        windows.sort(Comparator.comparingLong(BlackoutWindow::startNs));
        for (int i = 1; i < windows.size(); i++) {
            if (windows.get(i).startNs() < windows.get(i - 1).endNs()) {
                throw blackout.invalid("has windows that overlap");
            }
        }
        return windows;
    }

    private static String[] items(final ImpairmentParameter list) {
        final String[] items = list.value().split(";", -1);
        if (items.length > MAX_ITEMS) {
            throw TransportException.badRequest(
                    list.name() + " has " + items.length + " items; the limit is " + MAX_ITEMS);
        }
        return items;
    }

    private void requireDependency(final String name, final String requiredName) {
        final ImpairmentParameter parameter = parameters.get(name);
        if (parameter != null && !parameters.containsKey(requiredName)) {
            throw parameter.invalid("requires " + requiredName + " in the same direction"
                    + (parameter.name().equals(name)
                            ? ": add it, or write up." + name + " if you have only up." + requiredName
                            : "")
                    + (name.equals("burst") && parameters.containsKey("rate")
                            ? "; police sets the burst size of a policer"
                            : ""));
        }
    }

    private long parseOrDefault(
            final String name, final long defaultValue, final ToLongFunction<ImpairmentParameter> parser) {
        final @Nullable ImpairmentParameter parameter = parameters.get(name);
        return parameter == null ? defaultValue : parser.applyAsLong(parameter);
    }
}

package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Option;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The suite {@code blackout}. Immutable. */
final class BlackoutSuite extends Suite {
    /** The time from the end of a blackout to the first response whose request had not passed the link before it. */
    static final Metric FIRST_DELIVERY = Metric.lowerIsBetter("blackout:first", "first delivery", "ms");

    /** The time from the end of a blackout until the last delayed message of the backlog has arrived. */
    static final Metric RECOVERY_TIME = Metric.lowerIsBetter("blackout:recovered", "recovery time", "ms");

    /** The benchmark's parameter for the duration of a blackout. */
    static final Option<Duration> BLACKOUT = Option.duration(
            "blackout",
            Duration.ofMillis(300),
            Duration.ofMillis(1),
            Duration.ofSeconds(10),
            "how long the link drops all packets");

    private static final double MS_PER_SECOND = 1e3;
    private static final Duration MIN_LEAD_TIME = Duration.ofMillis(200);

    /** Slow start takes up to half of these, and the rest show the normal latency. */
    private static final int LEAD_ROUND_TRIPS = 10;

    BlackoutSuite() {
        super(SuiteDescriptor.builder("blackout", "BlackoutBenchmark", "Blackout")
                .scenario(BLACKOUT.name())
                .primary(RECOVERY_TIME, FIRST_DELIVERY)
                .table(
                        "Blackout: times are measured from the end of the blackout; recovery: until the last delayed message of the backlog has arrived.",
                        SuiteColumn.of("retransmits", Metrics.RETRANSMISSIONS),
                        SuiteColumn.of("NAKs answered", Metrics.ANSWERED_NAKS))
                .build());
    }

    /** Returns the minimum time of load before a blackout, however short the iteration is. */
    static Duration minLeadTime(final NetworkPath path) {
        return Collections.max(List.of(MIN_LEAD_TIME, path.roundTrip().multipliedBy(LEAD_ROUND_TRIPS)));
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.CONTROLLED;
    }

    /** With exponential backoff, a sender may resume only after the length of the blackout has passed again. */
    @Override
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        return super.times(path, params, transport)
                .withIteration(minLeadTime(path).plus(blackout(params)).multipliedBy(2));
    }

    @Override
    public void validate(final RowRequest row) {
        super.validate(row);
        final long blackoutMs = blackout(row.params()).toMillis();
        final double ratePerSecond = OpenLoopParams.of(row.params()).arrivals().ratePerSecond();
        if (row.params().containsKey("rate") && ratePerSecond * blackoutMs < MS_PER_SECOND) {
            throw TransportException.badRequest(
                    "a blackout of " + blackoutMs + " ms can fall between two messages at rate="
                            + row.params().get("rate") + ": offer at least "
                            + (long) Math.ceil(MS_PER_SECOND / blackoutMs) + " msg/s, or lengthen the blackout");
        }
    }

    private static Duration blackout(final Map<String, String> params) {
        return BLACKOUT.parse(params.getOrDefault(BLACKOUT.name(), BLACKOUT.defaultText()));
    }
}

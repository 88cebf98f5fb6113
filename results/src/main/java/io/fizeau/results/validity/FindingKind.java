package io.fizeau.results.validity;

/**
 * The type of a {@link Finding}. JSON, CSV and the store expose its name.
 *
 * <p>A template names the values of the finding: {@code {name}} is printed as it is, {@code {name:ns}} as a duration,
 * {@code {name:%}} is a fraction printed as a percentage, {@code {name:#}} has three significant digits, and
 * {@code {name:fork}} is a count followed by that noun.
 */
public enum FindingKind {
    /** The transport cannot run on the host. */
    TRANSPORT_UNAVAILABLE(FindingCategory.SETUP, "transport unavailable", "transport unavailable: {reason}"),
    /** The manifest has no metadata for the transport. */
    TRANSPORT_UNKNOWN(FindingCategory.SETUP, "transport not in manifest", "the manifest does not list this transport"),
    /** The transport failed the TCK. */
    TCK_FAILED(FindingCategory.SETUP, "conformance tests failed", "conformance tests failed: {detail}"),
    /** The TCK was skipped. */
    TCK_NOT_RUN(FindingCategory.SETUP, "conformance tests not run", "conformance tests not run: {detail}"),
    /** The transport passed the TCK with a warning. */
    TCK_WARNING(FindingCategory.SETUP, "conformance warning", "conformance tests passed with a warning: {detail}"),
    /** Client and server ran on different JDK versions, garbage collectors or heap sizes. */
    JVM_MISMATCH(
            FindingCategory.SETUP, "JVMs differ", "client and server ran on different JVMs: {client} and {server}"),

    /** A process ran without something that the transport uses by default, such as a native library. */
    FALLBACK(FindingCategory.SETUP, "fallback", "fallback: {fallback}"),
    /** Forks failed or their files are unreadable. */
    FORKS_FAILED(FindingCategory.FORKS, "forks failed", "{failed} of {forks:fork} failed: {reason}"),
    /** The run ended before its last planned round. */
    RUN_INCOMPLETE(
            FindingCategory.FORKS,
            "forks missing",
            "forks missing: the run stopped after {finished} of {planned} rounds"),
    /** Other rows of the benchmark have forks in rounds in which this row has none. */
    FORKS_MISSING(FindingCategory.FORKS, "forks missing", "{missing:fork} missing: no fork in round {rounds}"),

    /** Forks succeeded without a sample. */
    NO_SAMPLES(FindingCategory.FORKS, "no samples", "no samples in {affected} of {forks:fork}"),
    /** Iterations have no finite score. */
    EMPTY_ITERATIONS(
            FindingCategory.FORKS,
            "empty iterations",
            "{affected} of {iterations} iterations have no score and are excluded"),

    /** A fork saw corruption, or a violation of the transport's guarantees of delivery. */
    DELIVERY_FAULT(FindingCategory.INVARIANT, "delivery fault", "{fault}"),
    /** A cluster lost or duplicated a write, or returned a stale value. */
    NOT_LINEARIZABLE(FindingCategory.INVARIANT, "not linearizable", "not linearizable: {violation}"),
    /** A cluster served nothing until the fault ended, although it still had a quorum. */
    NO_FAILOVER(
            FindingCategory.WORKLOAD,
            "no failover",
            "no failover: the outage outlasted {affected} of {faults:fault}, so the unavailability depends on the fault's duration;"
                    + " raise -p faultTime"),
    /** A fault left no quorum. */
    OUTAGE_OUTLASTS_FAULT(
            FindingCategory.WORKLOAD,
            "no quorum",
            "the unavailability is the duration of the fault plus the restart, which is mostly JVM start-up"),
    /** A percentile has a larger value than a higher percentile. */
    PERCENTILES_OUT_OF_ORDER(
            FindingCategory.INVARIANT,
            "percentiles out of order",
            "percentiles out of order: {metric} {valueNs:ns} > {limit} {limitNs:ns}"),
    /** A duration exceeds another duration that includes it. */
    PART_EXCEEDS_WHOLE(
            FindingCategory.INVARIANT,
            "inconsistent metrics",
            "inconsistent metrics: {metric} {valueNs:ns} > {limit} {limitNs:ns}"),
    /** More messages were accepted than scheduled, or more messages have an outcome than were accepted. */
    COUNTERS_INCONSISTENT(
            FindingCategory.INVARIANT,
            "counters inconsistent",
            "message counters inconsistent: {scheduled} scheduled, {accepted} accepted, {outcomes} on time, late or lost"),
    /** Incompressible payload arrived faster than the emulated link can carry it. */
    LINK_RATE_EXCEEDED(
            FindingCategory.INVARIANT,
            "link rate exceeded",
            "link rate exceeded: goodput {goodputMbit:#} > {linkMbit:#} Mbit/s"),
    /** A row has several successful forks in a round, or forks outside the planned rounds. */
    FORKS_DO_NOT_MATCH_ROUNDS(
            FindingCategory.INVARIANT,
            "forks do not match rounds",
            "forks do not match rounds: {forks:fork} in {rounds:round}"),

    /** The transport did not accept the offered rate, so its latency grows with the duration of the measurement. */
    RATE_NOT_REACHED(
            FindingCategory.DELIVERY,
            "rate not reached",
            "rate not reached: {affected} of {forks:fork} accepted less than {requiredPercent:#} % of the scheduled messages"
                    + " in time (min {minPercent:#} %); their latencies are lower bounds"),
    /** The subscribers of a fan-out fell behind the publisher, although none of them is slow. */
    SATURATED(
            FindingCategory.DELIVERY,
            "saturated",
            "saturated: the subscribers fell behind the publisher in {affected} of {forks:fork}, so latency grows with the"
                    + " fork's duration; lower the rate or the number of subscribers"),
    /** The other subscribers fell behind the publisher in a fan-out with a slow subscriber. */
    HELD_BACK(
            FindingCategory.DELIVERY,
            "saturated with a slow subscriber",
            "saturated: the other subscribers fell behind too. Their latency grows with the fork's duration, so values and"
                    + " ratios are lower bounds ({affected} of {forks:fork})"),
    /** Buffers absorbed the whole backlog of a slow subscriber. */
    SLOW_SUBSCRIBER_HIDDEN(
            FindingCategory.DELIVERY,
            "slow subscriber hidden",
            "buffers hid the slow subscriber in {affected} of {forks:fork}, so its lasting effect is unknown; use longer"
                    + " forks (-- -r 10s), larger messages or smaller buffers"),
    /** Messages were lost. This invalidates the row of a reliable transport. */
    MESSAGES_LOST(FindingCategory.DELIVERY, "messages lost", "{messages:message} lost"),
    /** Responses did not arrive before the deadline. */
    DEADLINE_MISSED(
            FindingCategory.DELIVERY, "deadline missed", "{messages:message} without a response before the deadline"),
    /** Messages arrived with altered content. */
    MESSAGES_CORRUPT(FindingCategory.DELIVERY, "messages corrupt", "{messages:message} corrupt"),
    /** Messages arrived more than once. This invalidates the row of a reliable transport. */
    MESSAGES_DUPLICATED(FindingCategory.DELIVERY, "messages duplicated", "{messages:message} duplicated"),
    /** Messages arrived out of order. This invalidates the row of an ordered transport. */
    MESSAGES_REORDERED(FindingCategory.DELIVERY, "messages reordered", "{messages:message} out of order"),

    /** The forks ended before the trace. */
    TRACE_PARTLY_REPLAYED(
            FindingCategory.WORKLOAD,
            "part of the trace",
            "only the first {fraction:%} of the trace's rows were replayed: use a longer fork ('-- -r TIME'), a higher"
                    + " speed or a shorter trace"),

    /** Many rows of the trace have equal timestamps, and were sent as bursts. */
    COARSE_TIMESTAMPS(
            FindingCategory.WORKLOAD,
            "coarse timestamps",
            "the trace's timestamps have a resolution of {resolutionNs:ns}, so its rows were sent in bursts: --spread distributes them"),
    /** The emulated link failed, was bypassed or dropped packets that it should have delivered. */
    LINK_FAULT(FindingCategory.LINK, "link fault", "emulated link: {detail}"),
    /** The mean delay of the emulated link differs from the configured delay. */
    LINK_DELAY_INACCURATE(FindingCategory.LINK, "link delay inaccurate", "emulated link: {detail}"),
    /** The row has an impairment, but forks ran without an emulated link. */
    IMPAIRMENT_NOT_APPLIED(
            FindingCategory.LINK, "impairment not applied", "measured without the impairment {impairment}"),
    /** A socket receive buffer overflowed. */
    RECEIVE_BUFFER_OVERRUN(
            FindingCategory.LINK,
            "receive buffer overrun",
            "a socket receive buffer overflowed in {affected} of {forks:fork}"),
    /** Aeron's default window may be smaller than the bandwidth-delay product. */
    WINDOW_LIMITED(
            FindingCategory.LINK,
            "window may limit the rate",
            "Aeron's default window of 128 KiB per RTT may limit this rate: add rate= to the impairment, or set the option"
                    + " windowBytes"),

    /** At least half of the forks were measured before their warm-up had settled. */
    WARM_UP_UNSETTLED(
            FindingCategory.NOISE,
            "warm-up not settled",
            "warm-up had not settled; 'fizeau run' warms up longer with --profile standard or '-- -wi 10 -w 3s'"),
    /** Forks could not be time-sliced, so their ratios include the changes of host speed. */
    NOT_SLICED(FindingCategory.NOISE, "not sliced", "not time-sliced in {affected} of {forks:fork}: {reason}"),
    /** More threads spin than they have CPUs. */
    CPUS_OVERSUBSCRIBED(FindingCategory.NOISE, "oversubscribed", "{threads} spinning threads ({roles}) on {cpus:CPU}"),
    /** Host stalls distort a metric that they usually do not affect. */
    HOST_NOISE(
            FindingCategory.NOISE,
            "host noise",
            "host noise: stalls dominate the {metric}, so a verdict may be wrong; stop other processes"),
    /** The load generator's own schedule lag is a significant part of the response time. */
    GENERATOR_LAG(
            FindingCategory.NOISE,
            "generator lag",
            "schedule lag of the load generator: up to {lagNs:ns} at {percentile} in {affected} of {forks:fork}, more than"
                    + " {limit:%} of the response time; the transport did not cause it");

    private final FindingCategory category;
    private final String label;
    private final String template;

    FindingKind(final FindingCategory category, final String label, final String template) {
        this.category = category;
        this.label = label;
        this.template = template;
    }

    /** Returns the category of this kind. */
    public FindingCategory category() {
        return category;
    }

    /** Returns a few words for a table cell. */
    public String label() {
        return label;
    }

    String template() {
        return template;
    }
}

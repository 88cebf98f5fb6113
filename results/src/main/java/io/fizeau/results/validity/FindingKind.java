package io.fizeau.results.validity;

import io.fizeau.results.run.ForkFinding;

/**
 * The type of a {@link Finding}. The constants are those of the validity rules; a fork may report others. Immutable.
 *
 * <p>A template names the values of the finding: {@code {name}} is printed as it is, {@code {name:ns}} as a duration,
 * {@code {name:%}} is a fraction printed as a percentage, {@code {name:#}} has three significant digits, and
 * {@code {name:fork}} is a count followed by that noun.
 *
 * @param name the name in JSON, CSV and the store.
 * @param label a few words for a table cell.
 */
public record FindingKind(String name, FindingCategory category, String label, String template) {

    /** The transport cannot run on the host. */
    public static final FindingKind TRANSPORT_UNAVAILABLE = new FindingKind(
            "TRANSPORT_UNAVAILABLE", FindingCategory.SETUP, "transport unavailable", "transport unavailable: {reason}");

    /** The manifest has no metadata for the transport. */
    public static final FindingKind TRANSPORT_UNKNOWN = new FindingKind(
            "TRANSPORT_UNKNOWN",
            FindingCategory.SETUP,
            "transport not in manifest",
            "the manifest does not list this transport");

    /** The transport failed the TCK. */
    public static final FindingKind TCK_FAILED = new FindingKind(
            "TCK_FAILED", FindingCategory.SETUP, "conformance tests failed", "conformance tests failed: {detail}");

    /** The TCK was skipped. */
    public static final FindingKind TCK_NOT_RUN = new FindingKind(
            "TCK_NOT_RUN", FindingCategory.SETUP, "conformance tests not run", "conformance tests not run: {detail}");

    /** The transport passed the TCK with a warning. */
    public static final FindingKind TCK_WARNING = new FindingKind(
            "TCK_WARNING",
            FindingCategory.SETUP,
            "conformance warning",
            "conformance tests passed with a warning: {detail}");

    /** Client and server ran on different JDK versions, garbage collectors or heap sizes. */
    public static final FindingKind JVM_MISMATCH = new FindingKind(
            "JVM_MISMATCH",
            FindingCategory.SETUP,
            "JVMs differ",
            "client and server ran on different JVMs: {client} and {server}");

    /** A process ran without something that the transport uses by default, such as a native library. */
    public static final FindingKind FALLBACK =
            new FindingKind("FALLBACK", FindingCategory.SETUP, "fallback", "fallback: {fallback}");

    /** Forks failed or their files are unreadable. */
    public static final FindingKind FORKS_FAILED = new FindingKind(
            "FORKS_FAILED", FindingCategory.FORKS, "forks failed", "{failed} of {forks:fork} failed: {reason}");

    /** The run ended before its last planned round. */
    public static final FindingKind RUN_INCOMPLETE = new FindingKind(
            "RUN_INCOMPLETE",
            FindingCategory.FORKS,
            "forks missing",
            "forks missing: the run stopped after {finished} of {planned} rounds");

    /** Other rows of the benchmark have forks in rounds in which this row has none. */
    public static final FindingKind FORKS_MISSING = new FindingKind(
            "FORKS_MISSING",
            FindingCategory.FORKS,
            "forks missing",
            "{missing:fork} missing: no fork in round {rounds}");

    /** Forks succeeded without a sample. */
    public static final FindingKind NO_SAMPLES = new FindingKind(
            "NO_SAMPLES", FindingCategory.FORKS, "no samples", "no samples in {affected} of {forks:fork}");

    /** Iterations have no finite score. */
    public static final FindingKind EMPTY_ITERATIONS = new FindingKind(
            "EMPTY_ITERATIONS",
            FindingCategory.FORKS,
            "empty iterations",
            "{affected} of {iterations} iterations have no score and are excluded");

    /** A percentile has a larger value than a higher percentile. */
    public static final FindingKind PERCENTILES_OUT_OF_ORDER = new FindingKind(
            "PERCENTILES_OUT_OF_ORDER",
            FindingCategory.INVARIANT,
            "percentiles out of order",
            "percentiles out of order: {metric} {valueNs:ns} > {limit} {limitNs:ns}");

    /** A duration exceeds another duration that includes it. */
    public static final FindingKind PART_EXCEEDS_WHOLE = new FindingKind(
            "PART_EXCEEDS_WHOLE",
            FindingCategory.INVARIANT,
            "inconsistent metrics",
            "inconsistent metrics: {metric} {valueNs:ns} > {limit} {limitNs:ns}");

    /** More messages were accepted than scheduled, or more messages have an outcome than were accepted. */
    public static final FindingKind COUNTERS_INCONSISTENT = new FindingKind(
            "COUNTERS_INCONSISTENT",
            FindingCategory.INVARIANT,
            "counters inconsistent",
            "message counters inconsistent: {scheduled} scheduled, {accepted} accepted, {outcomes} on time, late or lost");

    /** Incompressible payload arrived faster than the emulated link can carry it. */
    public static final FindingKind LINK_RATE_EXCEEDED = new FindingKind(
            "LINK_RATE_EXCEEDED",
            FindingCategory.INVARIANT,
            "link rate exceeded",
            "link rate exceeded: goodput {goodputMbit:#} > {linkMbit:#} Mbit/s");

    /** A row has several successful forks in a round, or forks outside the planned rounds. */
    public static final FindingKind FORKS_DO_NOT_MATCH_ROUNDS = new FindingKind(
            "FORKS_DO_NOT_MATCH_ROUNDS",
            FindingCategory.INVARIANT,
            "forks do not match rounds",
            "forks do not match rounds: {forks:fork} in {rounds:round}");

    /** The offered load exceeded the capacity, so a backlog grew or messages were dropped. */
    public static final FindingKind SATURATED = new FindingKind(
            "SATURATED",
            FindingCategory.DELIVERY,
            "saturated",
            "saturated: the responses did not keep up with the offered rate in {affected} of {forks:fork}, so the latencies are lower bounds; 'fizeau sweep' finds the limit");

    /** Messages were lost. This invalidates the row of a reliable transport. */
    public static final FindingKind MESSAGES_LOST =
            new FindingKind("MESSAGES_LOST", FindingCategory.DELIVERY, "messages lost", "{messages:message} lost");

    /** Responses did not arrive before the deadline. */
    public static final FindingKind DEADLINE_MISSED = new FindingKind(
            "DEADLINE_MISSED",
            FindingCategory.DELIVERY,
            "deadline missed",
            "{messages:message} without a response before the deadline");

    /** Messages arrived with altered content. */
    public static final FindingKind MESSAGES_CORRUPT = new FindingKind(
            "MESSAGES_CORRUPT", FindingCategory.DELIVERY, "messages corrupt", "{messages:message} corrupt");

    /** Messages arrived more than once. This invalidates the row of a reliable transport. */
    public static final FindingKind MESSAGES_DUPLICATED = new FindingKind(
            "MESSAGES_DUPLICATED", FindingCategory.DELIVERY, "messages duplicated", "{messages:message} duplicated");

    /** Messages arrived out of order. This invalidates the row of an ordered transport. */
    public static final FindingKind MESSAGES_REORDERED = new FindingKind(
            "MESSAGES_REORDERED", FindingCategory.DELIVERY, "messages reordered", "{messages:message} out of order");

    /** The forks ended before the trace. */
    public static final FindingKind TRACE_PARTLY_REPLAYED = new FindingKind(
            "TRACE_PARTLY_REPLAYED",
            FindingCategory.WORKLOAD,
            "part of the trace",
            "only the first {fraction:%} of the trace's rows were replayed: use a longer fork ('-- -r TIME'), a higher"
                    + " speed or a shorter trace");

    /** Many rows of the trace have equal timestamps, and were sent as bursts. */
    public static final FindingKind COARSE_TIMESTAMPS = new FindingKind(
            "COARSE_TIMESTAMPS",
            FindingCategory.WORKLOAD,
            "coarse timestamps",
            "the trace's timestamps have a resolution of {resolutionNs:ns}, so its rows were sent in bursts: --spread distributes them");

    /** The emulated link failed, was bypassed or dropped packets that it should have delivered. */
    public static final FindingKind LINK_FAULT =
            new FindingKind("LINK_FAULT", FindingCategory.LINK, "link fault", "emulated link: {detail}");

    /** The mean delay of the emulated link differs from the configured delay. */
    public static final FindingKind LINK_DELAY_INACCURATE = new FindingKind(
            "LINK_DELAY_INACCURATE", FindingCategory.LINK, "link delay inaccurate", "emulated link: {detail}");

    /** The row has an impairment, but forks ran without an emulated link. */
    public static final FindingKind IMPAIRMENT_NOT_APPLIED = new FindingKind(
            "IMPAIRMENT_NOT_APPLIED",
            FindingCategory.LINK,
            "impairment not applied",
            "measured without the impairment {impairment}");

    /** A socket receive buffer overflowed, and the row's diagnosis does not already name loss. */
    public static final FindingKind RECEIVE_BUFFER_OVERRUN = new FindingKind(
            "RECEIVE_BUFFER_OVERRUN",
            FindingCategory.LINK,
            "receive buffer overrun",
            "a socket receive buffer overflowed in {affected} of {forks:fork}");

    /** The emulator's thread, and not the emulated link, limited the rate. */
    public static final FindingKind LINK_EMULATOR_LIMITED = new FindingKind(
            "LINK_EMULATOR_LIMITED",
            FindingCategory.LINK,
            "emulator too slow",
            "the link emulator was the bottleneck in {affected} of {forks:fork}: give --impair a rate that this host can forward, such as rate=100mbit");

    /** At least half of the forks were measured before their warm-up had settled. */
    public static final FindingKind WARM_UP_UNSETTLED = new FindingKind(
            "WARM_UP_UNSETTLED",
            FindingCategory.NOISE,
            "warm-up not settled",
            "warm-up had not settled; 'fizeau run' warms up longer with '-- -wi 10 -w 3s'");

    /** The forks of a JMH jar were measured outside a steady state. */
    public static final FindingKind NO_STEADY_STATE = new FindingKind(
            "NO_STEADY_STATE",
            FindingCategory.NOISE,
            "no steady state",
            "no steady state, because {reason}: warm up longer with '-- -wi N -w TIME'");

    /** Forks could not be time-sliced, so their ratios include the changes of host speed. */
    public static final FindingKind NOT_SLICED = new FindingKind(
            "NOT_SLICED",
            FindingCategory.NOISE,
            "not sliced",
            "not time-sliced in {affected} of {forks:fork}: {reason}");

    /** More threads spin than they have CPUs. */
    public static final FindingKind CPUS_OVERSUBSCRIBED = new FindingKind(
            "CPUS_OVERSUBSCRIBED",
            FindingCategory.NOISE,
            "oversubscribed",
            "{threads} spinning threads ({roles}) on {cpus:CPU}");

    /** Spinning threads share a physical core, run on efficiency cores, or exceed the CPU quota. */
    public static final FindingKind TOO_FEW_CORES = new FindingKind(
            "TOO_FEW_CORES",
            FindingCategory.HOST,
            "too few cores",
            "{threads} spinning threads ({roles}) need a core each, but the run has {cores:core}, without SMT siblings, efficiency cores and CPUs beyond the quota");

    /** The cgroup exhausted its CPU quota during the measurement. */
    public static final FindingKind CPU_THROTTLED = new FindingKind(
            "CPU_THROTTLED",
            FindingCategory.HOST,
            "throttled",
            "throttled in {fraction:%} of the periods of the cgroup's CPU quota: raise the quota, or replace it by a cpuset");

    /** The kernel granted a smaller socket buffer than the transport requested, and that buffer limits the row. */
    public static final FindingKind BUFFER_CAPPED = new FindingKind(
            "BUFFER_CAPPED",
            FindingCategory.HOST,
            "buffer capped",
            "limited by a socket buffer that the kernel capped ({buffers}): {remedy}");

    /** The load generator's own schedule lag is a significant part of the response time. */
    public static final FindingKind GENERATOR_LAG = new FindingKind(
            "GENERATOR_LAG",
            FindingCategory.NOISE,
            "generator lag",
            "schedule lag of the load generator: up to {lagNs:ns} at {percentile} in {affected} of {forks:fork}, more than"
                    + " {limit:%} of the response time; the transport did not cause it");

    /** Returns the kind of a finding that forks reported. */
    static FindingKind of(final ForkFinding reported) {
        return reported.violates()
                ? new FindingKind(reported.kind(), FindingCategory.INVARIANT, reported.label(), "{text}")
                : new FindingKind(
                        reported.kind(),
                        FindingCategory.WORKLOAD,
                        reported.label(),
                        "{text} ({affected} of {forks:fork})");
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.fizeau.bench.suite;

import static io.fizeau.transports.link.impair.ImpairmentFeature.AQM;
import static io.fizeau.transports.link.impair.ImpairmentFeature.BLACKOUT;
import static io.fizeau.transports.link.impair.ImpairmentFeature.CORRUPTION;
import static io.fizeau.transports.link.impair.ImpairmentFeature.DELAY;
import static io.fizeau.transports.link.impair.ImpairmentFeature.DUPLICATION;
import static io.fizeau.transports.link.impair.ImpairmentFeature.LOSS;
import static io.fizeau.transports.link.impair.ImpairmentFeature.POLICER;
import static io.fizeau.transports.link.impair.ImpairmentFeature.RATE;
import static io.fizeau.transports.link.impair.ImpairmentFeature.REORDERING;
import static io.fizeau.transports.link.impair.ImpairmentFeature.TIMED_BURSTS;

import io.fizeau.bench.common.pin.CpuRequest;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.SliceableTrial;
import io.fizeau.bench.fork.fixture.ThreadLayout;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A benchmark as the planner sees it. By default, it has one client and one server, accepts every transport, and runs in
 * forks that are not time-sliced. Override the methods that differ. A subclass must be immutable.
 */
public class Suite {

    private static final int WARM_UP_ROUND_TRIPS = 10;
    private static final int MEASURED_ROUND_TRIPS = 20;

    private final SuiteDescriptor descriptor;

    /** Creates a suite whose results are read and compared as the descriptor says. */
    public Suite(final SuiteDescriptor descriptor) {
        this.descriptor = descriptor;
    }

    /** Returns the metrics and table columns, which a run stores in its manifest. */
    public final SuiteDescriptor descriptor() {
        return descriptor;
    }

    /** Returns the name for {@code --suites}. */
    public final String label() {
        return descriptor.label();
    }

    /** Returns whether the benchmark runs a {@link SliceableTrial}, so that compared forks can alternate in time slices. */
    public boolean isSliceable() {
        return false;
    }

    /**
     * Returns the parameter whose values can share a fork, in a suite that is not sliceable. Each value remains a row.
     *
     * @implSpec the benchmark gets the values separated by commas, and gives each in turn an equal part of the measurement
     *     iterations. It writes {@link io.fizeau.bench.protocol.ForkReport#ofPart} when a part begins.
     */
    public Optional<String> sharedForkParameter() {
        return Optional.empty();
    }

    /** Returns whether the start of a fork is measured. It then gets no class data archive of Fizeau's, which users' JVMs lack. */
    public boolean measuresColdJvm() {
        return false;
    }

    /** Returns whether the server only has to echo, so that the suite can measure a client-only transport. */
    public boolean needsOnlyEcho() {
        return false;
    }

    /** Returns what replaces the descriptor for a transport with {@link Guarantee#FIXED_REQUEST}; empty if the suite cannot measure one. */
    public Optional<SuiteDescriptor> requestDescriptor() {
        return needsOnlyEcho() ? Optional.of(descriptor) : Optional.empty();
    }

    /** Returns the descriptor that applies to a row with the given parameters. */
    public final SuiteDescriptor descriptorOf(final Map<String, String> params) {
        return WorkloadLabel.isRequest(params) ? requestDescriptor().orElseThrow() : descriptor;
    }

    /** Returns whether the suite uses a transport's group send. Other suites reject a spec that selects one. */
    public boolean usesGroupSend() {
        return false;
    }

    /** Returns the processes that a fork starts. */
    public Topology topology() {
        return Topology.CLIENT_SERVER;
    }

    /**
     * Returns the most listening ports that a fork needs on one host. The planner rejects a smaller port range.
     *
     * @param transport the row's transport.
     * @param serverHostCount the number of hosts other than the client's, at least 1.
     */
    public int portsPerHost(
            final Map<String, String> params, final ConfiguredTransport transport, final int serverHostCount) {
        return 1;
    }

    /** Returns how the suite uses the emulated link. */
    public LinkUse linkUse() {
        return LinkUse.OPTIONAL;
    }

    /** Returns whether a row with these parameters needs the emulated link even without an impairment. */
    public boolean needsLink(final Map<String, String> params) {
        return false;
    }

    /**
     * Returns the impairments under which the suite's results hold. The planner rejects any other.
     *
     * @implSpec the default omits a changing rate, which needs a {@link io.fizeau.bench.fork.fixture.Trial} that knows its warm-up.
     */
    public Set<ImpairmentFeature> linkFeatures() {
        return EnumSet.of(LOSS, TIMED_BURSTS, BLACKOUT, DELAY, REORDERING, DUPLICATION, CORRUPTION, RATE, AQM, POLICER);
    }

    /** Returns whether an emulator has all that a row with these parameters asks of its link. */
    public boolean supportsLink(final LinkKind link, final Map<String, String> params) {
        return true;
    }

    /** Returns whether a fork reports its costs per message, which {@code --flamegraph} explains. */
    public boolean countsMessageCosts() {
        return true;
    }

    /**
     * Returns what a row on its path asks of the times of its forks.
     *
     * @param transport empty if the benchmark has none.
     * @implSpec the default covers slow start, and then some round trips.
     */
    public SuiteTimes times(
            final NetworkPath path, final Map<String, String> params, final Optional<ConfiguredTransport> transport) {
        final Duration roundTrip = path.hasDelay() ? path.roundTrip() : Duration.ZERO;
        return SuiteTimes.ANY.preferring(new IterationTimes(
                roundTrip.multipliedBy(WARM_UP_ROUND_TRIPS), roundTrip.multipliedBy(MEASURED_ROUND_TRIPS)));
    }

    /**
     * Returns what replaces the benchmark's {@code @OperationsPerInvocation} in a row; empty if the annotation applies.
     *
     * @implSpec the benchmark must take its batch size from JMH's parameters.
     */
    public OptionalInt operationsPerInvocation(final NetworkPath path, final Map<String, String> params) {
        return OptionalInt.empty();
    }

    /** Returns the layers under test. A transport whose spec names none gets one row for each. */
    public List<String> layers() {
        return List.of();
    }

    /**
     * Returns whether the suite needs a reliable transport to deliver in order, as a one-way stream does. The planner then announces
     * the transport's ordered mode, or rejects a transport that cannot use one.
     *
     * @implSpec the benchmark must open a {@link io.fizeau.bench.fork.fixture.StreamTrial}, or else apply
     *     {@link io.fizeau.bench.fork.fixture.TrialTransport#withOrder}.
     */
    public boolean needsOrder() {
        return false;
    }

    /** Returns what the suite needs and a transport lacks, such as {@code a duplex transport}; empty if it can be measured. */
    public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
        return Optional.empty();
    }

    /** Returns what the suite also needs if its link loses packets at random, as {@link #unmetRequirement} does. */
    public Optional<String> unmetRequirementUnderLoss(final ConfiguredTransport transport) {
        return Optional.empty();
    }

    /**
     * Validates a row before the run starts.
     *
     * @implSpec the default checks the parameters of Fizeau's load generators and server, if the row has them.
     * @throws TransportException if a value is invalid, or values cannot be combined.
     */
    public void validate(final RowRequest row) {
        OpenLoopParams.check(row.params(), row.registry());
        TrialSettings.check(row.params());
    }

    /**
     * Returns the CPUs and wait strategies that the forks of a valid row will use; empty if the benchmark places its
     * threads by itself.
     *
     * @implSpec the default covers a {@link ClientServerBenchmark}, with an open loop if it has the parameter {@code rate}.
     *     Override it if the benchmark adds other options to the spec, or runs another number of threads.
     */
    public Optional<ThreadLayout> threadLayout(final RowRequest row, final TrialHost host) {
        final Map<String, String> params = row.params();
        final String spec = params.get(SuiteDescriptor.TRANSPORT);
        if (spec == null || topology() != Topology.CLIENT_SERVER || !params.containsKey(CpuRequest.CLIENT)) {
            return Optional.empty();
        }
        if (!params.containsKey("rate")) {
            return Optional.of(ThreadLayout.ofRow(params, spec, row.registry(), host));
        }
        final OpenLoopParams load = OpenLoopParams.of(params);
        return Optional.of(ThreadLayout.ofRow(params, load.specFor(spec, row.registry()), row.registry(), host)
                .withOpenLoop(load));
    }

    /** Returns the {@link #unmetRequirement} of a suite that a lost message would stall. */
    protected static Optional<String> requireReliable(final ConfiguredTransport transport) {
        return transport.guarantees().has(Guarantee.RELIABLE) ? Optional.empty() : Optional.of("guaranteed delivery");
    }

    @Override
    public final String toString() {
        return descriptor.toString();
    }
}

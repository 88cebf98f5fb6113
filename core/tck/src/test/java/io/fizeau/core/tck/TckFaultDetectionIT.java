package io.fizeau.core.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies the TCK itself: each injected fault fails its test, and each test has a fault that it detects. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("release")
final class TckFaultDetectionIT {
    /** Short, because most faults are detected by a timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Tests that need several processes or a lossy network. The transports module covers them. */
    private static final Set<String> COVERED_ELSEWHERE =
            Set.of("shouldNoticeThatThePeerWasKilled", "shouldDeliverEverythingBeforeItClosesGracefullyDespiteLoss");

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldDetectFaultWithItsTest(final Fault fault) {
        final Transports transports = Transports.of(List.of(new MemoryTransport(fault)), List.of());
        final String spec = fault.spec() + (fault.spec().contains("?") ? "&" : "?") + "threading=caller";

        final TckReport report = TckRunner.run(spec, transports, fault.test(), TIMEOUT, outcome -> {});

        assertThat(report.withStatus(TckTestStatus.FAILED))
                .extracting(TckTestResult::test)
                .containsOnly(fault.test());
        assertThat(report.count(TckTestStatus.PASSED)).isZero();
        assertThat(report.isPassed()).isFalse();
    }

    @Test
    void shouldHaveAFaultForEveryTest() {
        final Set<String> tests = Stream.of(TransportConformance.class.getInterfaces())
                .flatMap(contract -> Arrays.stream(contract.getDeclaredMethods()))
                .map(Method::getName)
                .filter(name -> name.startsWith("should"))
                .collect(Collectors.toCollection(TreeSet::new));

        tests.removeAll(COVERED_ELSEWHERE);

        assertThat(Arrays.stream(Fault.values()).map(Fault::test).filter(test -> !test.isEmpty()))
                .containsAll(tests)
                .allMatch(tests::contains);
    }

    @Test
    void shouldSkipUnavailableTransportWithReason() {
        final Transports transports = Transports.of(List.of(new AbsentTransport()), List.of());

        final TckReport report = TckRunner.run("absent", transports, "", TIMEOUT, outcome -> {});

        assertThat(report.results()).singleElement().satisfies(outcome -> {
            assertThat(outcome.status()).isEqualTo(TckTestStatus.SKIPPED);
            assertThat(outcome.reason()).isEqualTo("absent is not available here: it needs a moon");
        });
        assertThat(report.isPassed()).isFalse();
    }

    /** A transport that is never available. */
    private static final class AbsentTransport implements Transport {
        @Override
        public String name() {
            return "absent";
        }

        @Override
        public String description() {
            return "never there";
        }

        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.OTHER;
        }

        @Override
        public Guarantees guarantees(final Settings settings) {
            return Guarantees.of(1024, Guarantee.KEEPS_BOUNDARIES);
        }

        @Override
        public ThreadingSupport threadingSupport(final Settings settings) {
            return ThreadingSupport.BOTH;
        }

        @Override
        public Availability availability(final Settings settings) {
            return Availability.unavailable("it needs a moon");
        }

        @Override
        public Address loopbackAddress(final Settings settings) {
            return HostPort.loopback();
        }

        @Override
        public Node open(final Settings settings, final NodeContext context) {
            throw new AssertionError("opened although it is not available");
        }
    }
}

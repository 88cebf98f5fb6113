package io.fizeau.plugins.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.OwnerThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoopTransportTest {
    private static final NodeContext CONTEXT = NodeContext.named("test", error -> {});

    @Test
    void shouldReportTheRootCauseOfAnUnavailableIoTypeInOneLine() {
        Throwable failure = new ExceptionInInitializerError(new RuntimeException("Operation not permitted\n\tdetails"));

        assertThat(IoType.availability("io_uring", failure).reason())
                .contains("io_uring is unavailable", "Operation not permitted", "io=nio")
                .doesNotContain("\n");
    }

    /** The TCK skips a transport that declares itself unavailable, so it cannot detect a wrong declaration. */
    @ParameterizedTest
    @ValueSource(strings = {"netty", "grpc", "netty?io=nio", "netty?io=epoll"})
    void shouldBeAvailableAndReliable(String spec) {
        assumeTrue(HostPlatform.isLinux() || !spec.contains("epoll"), "needs epoll");
        ConfiguredTransport transport = Transports.installed().resolve(spec);

        assertThat(transport.availability()).isEqualTo(Availability.available());
        assertThat(transport.guarantees().all())
                .contains(
                        Guarantee.RELIABLE,
                        Guarantee.CONNECTED,
                        Guarantee.DUPLEX,
                        Guarantee.FLOW_CONTROLLED,
                        Guarantee.KEEPS_BOUNDARIES,
                        Guarantee.CROSSES_PROCESSES);
    }

    @Test
    void shouldHaveIoUringWhereTheKernelAllowsIt() throws IOException {
        Path sysctl = Path.of("/proc/sys/kernel/io_uring_disabled");
        assumeTrue(
                HostPlatform.isLinux()
                        && Files.exists(sysctl)
                        && Files.readAllLines(sysctl).contains("0")
                        && Files.readAllLines(Path.of("/proc/self/status")).contains("Seccomp:\t0"),
                "needs Linux 6.6 or later with io_uring enabled and no seccomp filter");

        assertThat(Transports.installed().resolve("netty?io=uring").availability())
                .isEqualTo(Availability.available());
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty", "grpc"})
    void shouldRejectAPollFromAnotherThread(String spec) {
        try (Node node = Transports.installed().resolve(spec).open(CONTEXT);
                OwnerThread otherThread = new OwnerThread(Thread::new)) {
            assertThatThrownBy(() -> otherThread.call(() -> node.poll(1)))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("threading=internal");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "netty?idle=spin&wait=select, does not support the option idle",
        "netty?idle=spin&threading=internal, does not support the option idle",
        "netty?wait=spin&threading=internal, threading=internal is not supported on the client side"
    })
    void shouldRejectAnOptionThatWouldHaveNoEffect(String spec, String reason) {
        ConfiguredTransport transport = Transports.installed().resolve(spec);

        assertThatThrownBy(() -> transport.open(CONTEXT))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"netty?lowWaterMark=1m&highWaterMark=8k, lowWaterMark", "grpc?executor=application&wait=spin, wait=spin"
    })
    void shouldRejectConflictingOptionsWithoutOpeningANode(String spec, String reason) {
        assertThatThrownBy(() -> Transports.installed().resolve(spec).guarantees())
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "grpc, grpc?executor=application",
        "grpc?rpc=unary&wait=select, grpc?rpc=unary&wait=select&executor=application",
        "grpc?executor=direct, grpc?executor=direct",
        "grpc?wait=spin, grpc?wait=spin",
        "netty, netty"
    })
    void shouldKeepABlockingHandlerOffTheDirectExecutorUnlessTheSpecNeedsIt(String spec, String expected) {
        assertThat(Transports.installed().resolve(spec).specForBlockingHandler().text())
                .isEqualTo(expected);
    }

    @Test
    void shouldRejectBbrWhichNettyDoesNotPace() {
        assertThatThrownBy(() -> Transports.installed().resolve("quic?cc=bbr").guarantees())
                .hasMessageContaining("reno, cubic");
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty?clientAuth=true", "grpc?provider=jdk", "http1?resume=true"})
    void shouldRejectAnOptionOfTlsWithoutTls(String spec) {
        Transports transports = Transports.installed();

        assertThatThrownBy(() -> transports.resolve(spec).guarantees()).hasMessageContaining("without tls=true");
        assertThat(transports
                        .baselineOf(transports.resolve(spec + "&tls=true"))
                        .orElseThrow()
                        .guarantees()
                        .all())
                .doesNotContain(Guarantee.ENCRYPTED);
    }
}

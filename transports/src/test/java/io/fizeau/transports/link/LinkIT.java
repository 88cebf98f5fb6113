package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.host.HostAssumptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the real links, each in its own JVM and, where needed, its own namespace. */
@Timeout(240)
@Tag("release")
class LinkIT {
    private static final int DATAGRAMS = 20_000;
    private static final int LOST_AT_ONE_PERCENT = 212;

    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft", "udp-proxy"})
    void shouldLoseExactlyThePacketsOfTheSchedule(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results =
                LinkTestProcess.run("datagrams", kind, "loss=1%:seed=42", Integer.toString(DATAGRAMS));
        final List<Integer> lost = Stream.of(results.get("lost").split(" ", -1))
                .map(Integer::valueOf)
                .toList();
        assertThat(lost).startsWith(112, 190, 266, 418, 548, 629).hasSize(LOST_AT_ONE_PERCENT);
        assertThat(results)
                .containsEntry("link.verdict", "ok")
                .containsEntry("impairment", "loss=1%:seed=42")
                .containsEntry("link.unscheduled", "0")
                .containsEntry("link.toServer.seen", "20000")
                .containsEntry("link.toServer.lostByLoss", "212")
                .containsEntry("link.toServer.passed", "19788")
                .containsEntry("link.toClient.seen", "0");
    }

    @Tag("alone")
    @ParameterizedTest
    @CsvSource({"tun, round-trips", "tun, datagram-trips", "udp-proxy, datagram-trips"})
    void shouldAddDelayInBothDirections(final String kind, final String mode) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run(mode, kind, "delay=10ms", "50");
        // Use the minimum, because host load may delay some samples but not all. A doubled delay would be 40 ms.
        assertThat(number(results, "leastNs")).isBetween(20_000_000L, 29_000_000L);
        assertThat(number(results, "link.toServer.delayErrorNs")).isPositive();
        assertThat(number(results, "link.toServer.delayed")).isGreaterThanOrEqualTo(50);
        assertThat(number(results, "link.toClient.delayed")).isGreaterThanOrEqualTo(50);
    }

    @ParameterizedTest
    @CsvSource({"nft, up.loss=1%:seed=42", "tun, up.loss=1%:seed=42"})
    void shouldMakeTcpRetransmitWhatWasLost(final String kind, final String impairment) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run("bulk", kind, impairment, "16", "cubic", "10");
        final long lost = number(results, "link.toServer.lostByLoss");
        assertThat(lost).isGreaterThan(50);
        // Lost ACKs at the end of a connection are not retransmitted.
        assertThat(number(results, "retransmitted")).isGreaterThanOrEqualTo(lost - 3);
        assertThat(results)
                .containsEntry("intact", "true")
                .containsEntry("link.tcp", "congctl cubic rto_min 10ms")
                .containsEntry("link.verdict", "ok");
    }

    @Test
    void shouldRestoreLoopbackForTheRowsWithoutALink() throws Exception {
        HostAssumptions.assumeLink("nft");
        final Map<String, String> results = LinkTestProcess.run("release", "nft", "loss=1%:rate=10mbit", "0");

        assertThat(results.get("applied")).contains("mtu 1500 ", "gso_max_segs 1 ");
        assertThat(results.get("released")).contains("mtu 65536 qdisc noqueue", "gso_max_segs 65535");
    }

    @Test
    void shouldCauseTcpChecksumErrorsOnCorruption() throws Exception {
        HostAssumptions.assumeLink("tun");
        final Map<String, String> results =
                LinkTestProcess.run("bulk", "tun", "corrupt=1%:seed=42", "16", "cubic", "10");
        final long corrupted = number(results, "link.toServer.corrupted") + number(results, "link.toClient.corrupted");
        assertThat(corrupted).isGreaterThan(100);
        assertThat(results).containsEntry("intact", "true").containsEntry("link.verdict", "ok");
        // A few have a corrupt header length, which is detected before the checksum.
        assertThat(number(results, "checksumErrors")).isBetween(corrupted * 9 / 10, corrupted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tun", "udp-proxy"})
    void shouldAllocateNothingForAPacket(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run("speed", kind, "none", "3000");
        final long packets = number(results, "link.toServer.seen") + number(results, "link.toClient.seen");
        assertThat(packets).isGreaterThan(1000);
        // The smallest object takes 16 bytes. The constant allows for new schedules and counters.
        assertThat(number(results, "allocatedBytes")).isLessThan(200_000 + 8 * packets);
    }

    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"nft", "tun"})
    void shouldRarelyRetransmitWithoutLoss(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run("bulk", kind, "none", "16", "cubic", "200");
        assertThat(results).containsEntry("intact", "true").containsEntry("link.toServer.lostByLoss", "0");
        // Out of about 11 600 segments. Some retransmissions are spurious: loopback has per-CPU queues, so a migrated
        // sender reorders its own packets, and a relay preempted for over 200 ms triggers the RTO.
        assertThat(number(results, "retransmitted")).isLessThan(3_000);
    }

    @ParameterizedTest
    @CsvSource({"tun, tcp-nio", "tun, aeron-udp", "nft, tcp-nio", "nft, aeron-udp", "udp-proxy, aeron-udp"})
    void shouldCarryTransportsBothWays(final String kind, final String transport) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run(transport, kind, "none", "1000");
        assertThat(results).containsEntry("serverErrors", "[]").containsEntry("link.verdict", "ok");
        // Traffic that bypasses the link is not impaired, so each round trip must be counted in both directions.
        assertThat(number(results, "link.toServer.seen")).isGreaterThanOrEqualTo(1000);
        assertThat(number(results, "link.toClient.seen")).isGreaterThanOrEqualTo(1000);
    }

    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft", "udp-proxy"})
    void shouldLoseEverythingInABlackoutAndNothingAfterIt(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Map<String, String> results = LinkTestProcess.run("blackout", kind, "none", "100");
        assertThat(results)
                .containsEntry("before", "100")
                .containsEntry("within", "0")
                .containsEntry("after", "100")
                .containsEntry("inTime", "true")
                .containsEntry("link.verdict", "ok");
        assertThat(number(results, "link.toServer.lostByBlackout")).isGreaterThanOrEqualTo(100);
    }

    @Tag("alone")
    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft"})
    void shouldLimitTcpThroughputToLinkRate(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        long best = 0;
        // Throughput never exceeds the rate. Preemption can lower it, so take the best of three attempts.
        for (int i = 0; i < 3 && best < 40_000; i++) {
            final Map<String, String> results =
                    LinkTestProcess.run("bulk", kind, "rate=50mbit:queue=256k", "16", "cubic", "200");
            assertThat(results).containsEntry("intact", "true");
            // A 1514-byte frame carries 1448 bytes of payload: 47.8 of 50 Mbit/s.
            assertThat(number(results, "kilobitsPerSecond")).isLessThan(48_500);
            best = Math.max(best, number(results, "kilobitsPerSecond"));
        }
        assertThat(best).isGreaterThan(25_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft"})
    void shouldLeaveNothingBehindWhenItsParentIsKilled(final String kind) throws Exception {
        HostAssumptions.assumeLink(kind);
        final Process parent = new ProcessBuilder(
                        LinkTestProcess.javaCommand(LinkTestParent.class, "wait", kind, "loss=1%", "1"))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = parent.inputReader()) {
            // Newer JDKs warn of native calls first.
            final String first = lines.lines()
                    .filter(line -> line.startsWith("ready"))
                    .findFirst()
                    .orElse("it ended");
            assertThat(first).isEqualTo("ready=true");
            final List<ProcessHandle> inside = parent.descendants().toList();
            assertThat(inside).hasSizeGreaterThanOrEqualTo(2);
            final List<String> namespaces = inside.stream()
                    .map(LinkIT::networkNamespace)
                    .filter(text -> !text.isEmpty() && !text.equals(networkNamespace(ProcessHandle.current())))
                    .toList();
            assertThat(namespaces).isNotEmpty();
            parent.destroyForcibly();
            Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                assertThat(inside).noneMatch(ProcessHandle::isAlive);
                assertThat(ProcessHandle.allProcesses().map(LinkIT::networkNamespace))
                        .doesNotContainAnyElementsOf(namespaces);
            });
            assertThat(Files.readString(Path.of("/proc/self/net/dev"))).doesNotContain("fizeau0");
        } finally {
            parent.destroyForcibly();
        }
    }

    private static String networkNamespace(final ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "ns", "net"))
                    .toString();
        } catch (final IOException e) {
            // The process has exited or belongs to another user.
            return "";
        }
    }

    private static long number(final Map<String, String> results, final String name) {
        assertThat(results).containsKey(name);
        return Long.parseLong(results.get(name));
    }
}

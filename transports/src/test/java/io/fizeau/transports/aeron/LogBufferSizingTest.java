package io.fizeau.transports.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogBufferSizingTest {
    private static final int MIB = 1 << 20;
    private static final LogBufferSizing AMPLE = new LogBufferSizing(8192L * MIB, false);
    private static final LogBufferSizing DOCKER = new LogBufferSizing(64L * MIB, false);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 50);
    }

    @ParameterizedTest
    @CsvSource({
        "aeron-ipc, 65536, 1, 8192, 64",
        "aeron-ipc, 32, 1, 8192, 16",
        "aeron-ipc?channel=alias=x, 1024, 1, 8192, 64",
        "aeron-ipc, 65536, 1, 1024, 16",
        "aeron-ipc, 65536, 1, 64, 1",
        "aeron-ipc, 65536, 16, 8192, 4",
        "aeron-ipc, 65536, 1000, 8192, 1",
        "aeron-ipc?group=shared, 1024, 1000, 8192, 32",
        "aeron-udp, 32, 1, 8192, 16",
        "aeron-udp, 32, 1, 64, 1",
        "aeron-udp, 2097152, 1, 8192, 16",
        "aeron-udp+crc32c, 2097152, 1, 8192, 32",
        "aeron-udp, 1048576, 1000, 8192, 1"
    })
    void shouldSizeTheTermsForTheLoadAndTheSpace(
            final String spec, final int messageBytes, final int connections, final long spaceMib, final int termMib) {
        assertThat(new LogBufferSizing(spaceMib * MIB, false).termBytes(resolve(spec), messageBytes, connections))
                .hasValue(termMib * MIB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aeron-ipc?termLength=1m", "aeron-udp?channel=alias=x|term-length=2m", "tcp-nio"})
    void shouldKeepTheUsersChoice(final String spec) {
        final ConfiguredTransport transport = resolve(spec);

        assertThat(AMPLE.sizedSpec(transport, MIB, 1)).isEqualTo(transport.spec());
        assertThat(DOCKER.lacksSpace(transport, MIB)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"aeron-udp, 256, 1", "aeron-udp, 1048576, 8"})
    void shouldHoldOnlyTheMessageOverAnEmulatedLink(final String spec, final int messageBytes, final int termMib) {
        assertThat(new LogBufferSizing(AMPLE.spaceBytes(), true).termBytes(resolve(spec), messageBytes, 1))
                .hasValue(termMib * MIB);
    }

    @ParameterizedTest
    @CsvSource({"aeron-ipc,32,64", "aeron-ipc,4096,64", "aeron-udp,32,16", "aeron-udp,4194304,32"})
    void shouldUseAeronsDefaultEvenOverALink(final String spec, final int messageBytes, final int termMib) {
        assertThat(new LogBufferSizing(AMPLE.spaceBytes(), true).defaultSpec(resolve(spec), messageBytes))
                .isEqualTo(TransportSpec.parse(spec + "?termLength=" + termMib * MIB));
    }

    @Test
    void shouldReportOnlyTermsThatTheSpaceHasShortened() {
        assertThat(DOCKER.lacksSpace(resolve("aeron-ipc"), 32)).isTrue();
        assertThat(new LogBufferSizing(DOCKER.spaceBytes(), true).lacksSpace(resolve("aeron-udp"), 32))
                .isFalse();
        assertThat(new LogBufferSizing(4096L * MIB, false).lacksSpace(resolve("aeron-ipc"), MIB))
                .isFalse();
        assertThat(DOCKER.maxMessageBytes(resolve("aeron-ipc"), MIB)).isLessThan(MIB);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCarryEveryMessageAndFitEverySpace(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final String spec = List.of(
                        "aeron-ipc?sends=each", "aeron-udp?sends=batched", "aeron-udp?driverThreading=shared")
                .get(random.nextInt(3));
        final ConfiguredTransport transport = resolve(spec);
        final int messageBytes = (int) Math.pow(2, random.nextDouble(5, 20));
        final int connections = (int) Math.pow(2, random.nextDouble(11));
        final LogBufferSizing sizing =
                new LogBufferSizing((long) Math.pow(2, random.nextDouble(26, 36)), random.nextBoolean());

        final int termBytes =
                sizing.termBytes(transport, messageBytes, connections).orElseThrow();

        assertThat(resolve(AMPLE.sizedSpec(transport, messageBytes, 1).text())
                        .guarantees()
                        .maxMessageBytes())
                .isEqualTo(AMPLE.maxMessageBytes(transport, messageBytes))
                .isGreaterThanOrEqualTo(messageBytes);
        assertThat(sizing.termBytes(resolve(spec + "&channel=alias=x"), messageBytes, connections))
                .hasValue(termBytes);
        if (termBytes > MIB) {
            final int logsPerConnection = spec.startsWith("aeron-ipc") ? 2 : 4;
            assertThat(3L * termBytes * logsPerConnection * connections).isLessThan(sizing.spaceBytes() / 2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "aeron-ipc, aeron-ipc?channel=sparse=true",
        "aeron-udp?channel=alias=x, aeron-udp?channel=alias=x|sparse=true",
        "aeron-udp?channel=sparse=false, aeron-udp?channel=sparse=false",
        "tcp-nio, tcp-nio"
    })
    void shouldSelectSparseFilesUnlessTheUserHasChosen(final String spec, final String expected) {
        assertThat(LogBufferSizing.withSparseFiles(resolve(spec))).isEqualTo(TransportSpec.parse(expected));
    }

    private static ConfiguredTransport resolve(final String spec) {
        return Transports.installed().resolve(spec);
    }
}

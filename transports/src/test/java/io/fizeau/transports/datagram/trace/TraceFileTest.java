package io.fizeau.transports.datagram.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.NodeTraces.TraceRecorder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFileTest {
    private static final TraceHeader HEADER =
            new TraceHeader(0xfedcba9876543210L, TraceRole.SERVER, 4711, "arq-nak", "remote host", "boot-1");

    @TempDir
    private Path directory;

    @Test
    void shouldReadWhatWasWritten() throws IOException {
        final TraceRecorder recorder = new TraceRecorder(HEADER, 100);
        for (final DatagramTraceEvent event : DatagramTraceEvent.values()) {
            recorder.record(
                    1_000 + event.name().length(),
                    event,
                    Long.MAX_VALUE,
                    -1,
                    -event.name().length());
        }

        final Path file = TraceFile.write(directory.resolve("made/for/it"), recorder.trace());
        final Trace read = TraceFile.read(file);

        assertThat(file).hasFileName("4711-remote_host-fedcba9876543210-server.trace");
        assertThat(read.header()).isEqualTo(HEADER);
        assertThat(read.size()).isEqualTo(DatagramTraceEvent.values().length);
        assertThat(read.droppedCount()).isZero();
        for (int i = 0; i < read.size(); i++) {
            final DatagramTraceEvent event =
                    List.of(DatagramTraceEvent.values()).get(i);
            assertThat(read.event(i)).isEqualTo(event);
            assertThat(read.timestampNs(i)).isEqualTo(1_000 + event.name().length());
            assertThat(read.number(i)).isEqualTo(Long.MAX_VALUE);
            assertThat(read.sequence(i)).isEqualTo(-1);
            assertThat(read.length(i)).isEqualTo(-event.name().length());
        }
    }

    @Test
    void shouldKeepEventOrdinalsStable() {
        // Version 1 of the format has these ordinals. Changing the order requires a new version.
        assertThat(DatagramTraceEvent.values())
                .startsWith(
                        DatagramTraceEvent.ACCEPTED,
                        DatagramTraceEvent.SENT,
                        DatagramTraceEvent.RETRANSMITTED,
                        DatagramTraceEvent.ACKNOWLEDGED,
                        DatagramTraceEvent.LOST,
                        DatagramTraceEvent.TIMEOUT,
                        DatagramTraceEvent.RECEIVED,
                        DatagramTraceEvent.DUPLICATE,
                        DatagramTraceEvent.NAK_SENT,
                        DatagramTraceEvent.RECOVERED,
                        DatagramTraceEvent.DELIVERED,
                        DatagramTraceEvent.DISCARDED);
    }

    @Test
    void shouldKeepOldestRecordsAndCountDroppedOnes() throws IOException {
        final TraceRecorder recorder = new TraceRecorder(HEADER, 3);
        for (int i = 0; i < 10; i++) {
            recorder.record(i, DatagramTraceEvent.SENT, i, i, 1);
        }

        final Trace read = TraceFile.read(TraceFile.write(directory, recorder.trace()));

        assertThat(read.size()).isEqualTo(3);
        assertThat(read.timestampNs(2)).isEqualTo(2);
        assertThat(read.droppedCount()).isEqualTo(7);
    }

    @Test
    void shouldNotChangeSnapshotOnLaterRecords() {
        final TraceRecorder recorder = new TraceRecorder(HEADER, 3);
        recorder.record(1, DatagramTraceEvent.SENT, 1, 1, 1);

        final Trace view = recorder.trace();
        recorder.record(2, DatagramTraceEvent.SENT, 2, 2, 2);

        assertThat(view.size()).isEqualTo(1);
        assertThat(recorder.trace().size()).isEqualTo(2);
    }

    @Test
    void shouldAllocateNothingForARecord() {
        final var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long id = Thread.currentThread().getId();
        final TraceRecorder recorder = new TraceRecorder(HEADER, 100_000);
        long minAllocatedBytes = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            final long before = threads.getThreadAllocatedBytes(id);
            for (int i = 0; i < 10_000; i++) {
                recorder.record(i, DatagramTraceEvent.SENT, i, i, 1);
            }
            minAllocatedBytes = Math.min(minAllocatedBytes, threads.getThreadAllocatedBytes(id) - before);
        }

        assertThat(minAllocatedBytes).isLessThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 20, 55, 60, 90, 161})
    void shouldRejectTruncatedFile(final int bytes) throws IOException {
        final Path file = writeTrace();
        final byte[] whole = Files.readAllBytes(file);
        assertThat(whole.length).isGreaterThan(bytes);
        Files.write(file, Arrays.copyOf(whole, bytes));

        assertRejected(file);
    }

    @Test
    void shouldRejectNewerVersionAndReportBothVersions() throws IOException {
        final Path file = writeTrace();
        final byte[] bytes = Files.readAllBytes(file);
        bytes[8] = 9;
        Files.write(file, bytes);

        assertThatThrownBy(() -> TraceFile.read(file))
                .hasMessageContaining("version 9")
                .hasMessageContaining("version 1");
    }

    @Test
    void shouldReportCorruptFilesWithOneLineError() throws IOException {
        final Path file = writeTrace();
        final byte[] good = Files.readAllBytes(file);
        int rejected = 0;
        for (int index = 0; index < good.length; index++) {
            for (final int value : new int[] {0xff, 0x7f, 0x80}) {
                final byte[] bytes = good.clone();
                bytes[index] = (byte) value;
                Files.write(file, bytes);
                try {
                    TraceFile.read(file);
                } catch (final TransportException e) {
                    assertThat(e.getMessage()).doesNotContain("\n").contains(file.toString());
                    rejected++;
                }
            }
        }
        assertThat(rejected).isGreaterThan(100);
    }

    @Test
    void shouldParseSettings() {
        assertThat(TraceSettings.parse("", "")).isEqualTo(new TraceSettings(0, Optional.empty()));
        assertThat(TraceSettings.parse("/x", ""))
                .isEqualTo(new TraceSettings(TraceSettings.DEFAULT_RECORDS, Optional.of(Path.of("/x"))));
        assertThat(TraceSettings.parse("", "5")).isEqualTo(new TraceSettings(5, Optional.empty()));
        assertThatThrownBy(() -> TraceSettings.parse("", "many")).hasMessageContaining("traceRecords=many");
        assertThatThrownBy(() -> TraceSettings.parse("", "-1")).hasMessageContaining("0 to ");
    }

    private Path writeTrace() throws IOException {
        final TraceRecorder recorder = new TraceRecorder(HEADER, 10);
        recorder.record(1, DatagramTraceEvent.ACCEPTED, 0, 5, 5);
        recorder.record(2, DatagramTraceEvent.SENT, 0, 5, 100);
        recorder.record(3, DatagramTraceEvent.DELIVERED, 0, -1, 100);
        return TraceFile.write(directory, recorder.trace());
    }

    private static void assertRejected(final Path file) {
        assertThatThrownBy(() -> TraceFile.read(file))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(file.toString());
    }
}

package io.fizeau.bench.common.counters;

import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.fizeau.transports.aeron.DriverDirectories;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Reads the system counters of an embedded Aeron media driver from its CnC file. Works from any process with read
 * access to the file.
 */
public final class AeronDriverCounters {
    /** The reported counters: metric name by {@link AeronCounters} ID. */
    private static final Map<Integer, String> COUNTER_NAMES = Map.ofEntries(
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_BYTES_SENT, "bytesSent"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_BYTES_RECEIVED, "bytesReceived"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_NAK_MESSAGES_SENT, "naksSent"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_NAK_MESSAGES_RECEIVED, "naksReceived"),
            // Aeron calls it "retransmits sent", but counts a NAK once, however many packets its range has.
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_RETRANSMITS_SENT, "naksAnswered"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_RETRANSMITTED_BYTES, "retransmittedBytes"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_RETRANSMIT_OVERFLOW, "retransmitOverflows"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_STATUS_MESSAGES_SENT, "statusMessagesSent"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_STATUS_MESSAGES_RECEIVED, "statusMessagesReceived"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_HEARTBEATS_SENT, "heartbeatsSent"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_SENDER_FLOW_CONTROL_LIMITS, "flowControlLimits"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_FLOW_CONTROL_UNDER_RUNS, "flowControlUnderRuns"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_FLOW_CONTROL_OVER_RUNS, "flowControlOverRuns"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_LOSS_GAP_FILLS, "lossGapFills"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_SHORT_SENDS, "shortSends"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_INVALID_PACKETS, "invalidPackets"),
            Map.entry(AeronCounters.SYSTEM_COUNTER_ID_ERRORS, "errors"));

    private AeronDriverCounters() {}

    /** Returns the counters summed over all media drivers of a process, or the reason why they are unavailable. */
    public static CounterSet read(final long pid) {
        final List<Path> directories = DriverDirectories.of(pid);
        if (directories.isEmpty()) {
            return CounterSet.unavailable("process " + pid + " has no embedded media driver");
        }
        final Map<String, Long> sums = new LinkedHashMap<>();
        for (final Path directory : directories) {
            try {
                read(directory.resolve(CncFileDescriptor.CNC_FILE))
                        .forEach((name, value) -> sums.merge(name, value, Long::sum));
            } catch (final IOException | RuntimeException e) {
                return CounterSet.unavailable("the counters in " + directory + " cannot be read: " + e.getMessage());
            }
        }
        return CounterSet.of(sums);
    }

    private static Map<String, Long> read(final Path file) throws IOException {
        final MappedByteBuffer mappedCncFile;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            mappedCncFile = channel.map(FileChannel.MapMode.READ_ONLY, 0, Files.size(file));
        }
        final UnsafeBuffer metadata = CncFileDescriptor.createMetaDataBuffer(mappedCncFile);
        CncFileDescriptor.checkVersion(metadata.getInt(CncFileDescriptor.cncVersionOffset(0)));
        final CountersReader counters = new CountersReader(
                CncFileDescriptor.createCountersMetaDataBuffer(mappedCncFile, metadata),
                CncFileDescriptor.createCountersValuesBuffer(mappedCncFile, metadata));
        return selectCounters(counters);
    }

    static Map<String, Long> selectCounters(final CountersReader counters) {
        final Map<String, Long> values = new LinkedHashMap<>();
        counters.forEach((final int counterId, final int typeId, final DirectBuffer key, final String label) -> {
            final String name =
                    typeId == AeronCounters.DRIVER_SYSTEM_COUNTER_TYPE_ID ? COUNTER_NAMES.get(key.getInt(0)) : null;
            if (name != null) {
                values.put(name, counters.getCounterValue(counterId));
            }
        });
        return values;
    }
}

package io.fizeau.transports.consensus;

import io.fizeau.core.memory.MemoryAccount;
import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The memory budget reservation for the in-memory logs of a cluster. Memory is reserved when a client's command
 * arrives, because a node cannot reject an entry later. One thread at a time may reserve memory; any thread may close
 * the reservation.
 */
sealed interface LogMemory {
    /**
     * Reserves the log entries for a command.
     *
     * @param nodeCount the number of nodes in this process.
     * @throws io.fizeau.core.memory.MemoryBudgetExceededException if the command must be rejected.
     */
    void reserve(int commandBytes, int nodeCount);

    /** Releases the reservation. Idempotent. */
    void close();

    /** The reservation for {@link LogEntryRing}, whose slots can all grow to the longest entry and never shrink. */
    final class RingLogMemory implements LogMemory {
        private final MemoryAccount memoryAccount = new MemoryAccount();
        private final long slotCount;
        private int slotBytes; // reserving thread only

        RingLogMemory(final int slotCount) {
            this.slotCount = slotCount;
        }

        @Override
        public void reserve(final int commandBytes, final int nodeCount) {
            if (LogEntryRing.COMMAND_OFFSET + commandBytes > slotBytes) {
                final int grownBytes = BitUtil.findNextPositivePowerOfTwo(LogEntryRing.COMMAND_OFFSET + commandBytes);
                memoryAccount.reserve(nodeCount * slotCount * (grownBytes - slotBytes), 0);
                slotBytes = grownBytes;
            }
        }

        @Override
        public void close() {
            memoryAccount.close();
        }
    }

    /**
     * The reservation for MicroRaft, which retains the entries of the current snapshot interval and a tenth of the
     * previous interval.
     */
    final class CompactedLogMemory implements LogMemory {
        private static final int COMMANDS_PER_SEGMENT = MicroRaftReplica.COMMITS_BEFORE_SNAPSHOT / 10;
        private static final int SEGMENT_COUNT = 12;
        /**
         * Commands up to this length are never rejected, because further commits are needed to trigger the snapshot
         * that frees memory.
         */
        private static final int UNCOUNTED_COMMAND_BYTES = 128;

        private final MemoryAccount[] segments = new MemoryAccount[SEGMENT_COUNT];
        private int currentSegment; // reserving thread only, as is the next field
        private int commandCount;
        private boolean isClosed; // guarded by this

        CompactedLogMemory() {
            Arrays.setAll(segments, i -> new MemoryAccount());
        }

        @Override
        public void reserve(final int commandBytes, final int nodeCount) {
            if (commandBytes > UNCOUNTED_COMMAND_BYTES) {
                segments[currentSegment].reserve((long) nodeCount * commandBytes, 0);
            }
            commandCount++;
            if (commandCount == COMMANDS_PER_SEGMENT) {
                rotate();
            }
        }

        private synchronized void rotate() {
            if (!isClosed) {
                commandCount = 0;
                currentSegment = (currentSegment + 1) % SEGMENT_COUNT;
                segments[currentSegment].close();
                segments[currentSegment] = new MemoryAccount();
            }
        }

        @Override
        public synchronized void close() {
            isClosed = true;
            Arrays.stream(segments).forEach(MemoryAccount::close);
        }
    }
}

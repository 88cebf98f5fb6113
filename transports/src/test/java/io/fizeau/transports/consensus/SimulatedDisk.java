package io.fizeau.transports.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** In-memory storage that loses some records that were not fsynced when its node crashes. */
class SimulatedDisk implements LogStorage {
    private final List<StoredRecord> records = new ArrayList<>();
    private final int recordsBeforeSnapshot;
    /** Called with the position that will be durable when the fsync completes. */
    private final Consumer<Long> onFsyncStart;

    private int sinceSnapshot;
    private long dropped; // total removed by compaction
    private long durablePosition;
    private long pendingFsyncPosition;

    private record StoredRecord(RecordType kind, long index, Consumer<LogStorage> replay) {
        boolean isPromise() {
            return kind == RecordType.PROMISE;
        }
    }

    private enum RecordType {
        PROMISE,
        ENTRY,
        OTHER
    }

    SimulatedDisk(int recordsBeforeSnapshot, Consumer<Long> onFsyncStart) {
        this.recordsBeforeSnapshot = recordsBeforeSnapshot;
        this.onFsyncStart = onFsyncStart;
    }

    private void append(RecordType kind, long index, Consumer<LogStorage> replay) {
        records.add(new StoredRecord(kind, index, replay));
        sinceSnapshot++;
    }

    @Override
    public void writePromise(long ballot, int vote) {
        append(RecordType.PROMISE, 0, to -> to.writePromise(ballot, vote));
    }

    @Override
    public void writeEntry(long index, long ballot, DirectBuffer content, int length) {
        DirectBuffer copy = copy(content, length);
        append(RecordType.ENTRY, index, to -> to.writeEntry(index, ballot, copy, length));
    }

    @Override
    public void writeCommitIndex(long index) {
        append(RecordType.OTHER, 0, to -> to.writeCommitIndex(index));
    }

    /** Compacts like the file storage: the snapshot, then the latest promise, then the entries after the snapshot. */
    @Override
    public void writeSnapshot(long index, long ballot, long last, DirectBuffer state, int length) {
        DirectBuffer copy = copy(state, length);
        List<StoredRecord> retained = new ArrayList<>();
        retained.add(new StoredRecord(RecordType.OTHER, 0, to -> to.writeSnapshot(index, ballot, last, copy, length)));
        records.stream()
                .filter(StoredRecord::isPromise)
                .reduce((first, second) -> second)
                .ifPresent(retained::add);
        records.stream()
                .filter(storedRecord -> storedRecord.kind == RecordType.ENTRY
                        && storedRecord.index > index
                        && storedRecord.index <= last)
                .forEach(retained::add);
        dropped = writePosition() + 1 - retained.size();
        records.clear();
        records.addAll(retained);
        durablePosition = writePosition(); // a snapshot is durable once it has replaced the old file
        pendingFsyncPosition = durablePosition;
        sinceSnapshot = 0;
    }

    private static DirectBuffer copy(DirectBuffer content, int length) {
        byte[] bytes = new byte[length];
        content.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }

    @Override
    public boolean needsCompaction() {
        return sinceSnapshot > recordsBeforeSnapshot;
    }

    @Override
    public void fsync() {
        if (pendingFsyncPosition < writePosition()) {
            pendingFsyncPosition = writePosition();
            onFsyncStart.accept(pendingFsyncPosition);
        }
    }

    void onFsyncComplete(long position) {
        durablePosition = Math.max(durablePosition, position);
    }

    @Override
    public long writePosition() {
        return dropped + records.size();
    }

    @Override
    public long durablePosition() {
        return durablePosition;
    }

    /** Simulates a crash in which the given number of records survive without an fsync. */
    void crash(int survivingRecords) {
        int retained = (int) Math.min(records.size(), durablePosition - dropped + survivingRecords);
        records.subList(retained, records.size()).clear();
        durablePosition = writePosition();
        pendingFsyncPosition = durablePosition;
    }

    @Override
    public void recover(LogStorage to) {
        records.forEach(storedRecord -> storedRecord.replay.accept(to));
    }
}

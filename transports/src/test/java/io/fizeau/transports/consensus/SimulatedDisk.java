package io.fizeau.transports.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Keeps notes in memory, and forgets some of those that were not flushed when its member crashes. */
class SimulatedDisk implements LogStorage {
    private final List<Note> notes = new ArrayList<>();
    private final int notesBeforeSnapshot;
    /** Called with the position that will be on the disk once the flush has ended. */
    private final Consumer<Long> flushing;

    private int sinceSnapshot;
    private long dropped; // by snapshots, from the beginning
    private long flushed;
    private long underWay;

    private record Note(Kind kind, long index, Consumer<LogStorage> tell) {
        boolean isPromise() {
            return kind == Kind.PROMISE;
        }
    }

    private enum Kind {
        PROMISE,
        ENTRY,
        OTHER
    }

    SimulatedDisk(int notesBeforeSnapshot, Consumer<Long> flushing) {
        this.notesBeforeSnapshot = notesBeforeSnapshot;
        this.flushing = flushing;
    }

    private void note(Kind kind, long index, Consumer<LogStorage> tell) {
        notes.add(new Note(kind, index, tell));
        sinceSnapshot++;
    }

    @Override
    public void promise(long ballot, int vote) {
        note(Kind.PROMISE, 0, to -> to.promise(ballot, vote));
    }

    @Override
    public void entry(long index, long ballot, DirectBuffer content, int length) {
        DirectBuffer copy = copy(content, length);
        note(Kind.ENTRY, index, to -> to.entry(index, ballot, copy, length));
    }

    @Override
    public void committed(long index) {
        note(Kind.OTHER, 0, to -> to.committed(index));
    }

    /** As a file that is replaced: it holds the state first, then the promises, then the entries that the state does not hold. */
    @Override
    public void snapshot(long index, long ballot, long last, DirectBuffer state, int length) {
        DirectBuffer copy = copy(state, length);
        List<Note> kept = new ArrayList<>();
        kept.add(new Note(Kind.OTHER, 0, to -> to.snapshot(index, ballot, last, copy, length)));
        notes.stream().filter(Note::isPromise).reduce((first, second) -> second).ifPresent(kept::add);
        notes.stream()
                .filter(note -> note.kind == Kind.ENTRY && note.index > index && note.index <= last)
                .forEach(kept::add);
        dropped = written() + 1 - kept.size();
        notes.clear();
        notes.addAll(kept);
        flushed = written(); // a snapshot is on the disk when it has replaced the old file
        underWay = flushed;
        sinceSnapshot = 0;
    }

    private static DirectBuffer copy(DirectBuffer content, int length) {
        byte[] bytes = new byte[length];
        content.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }

    @Override
    public boolean wantsSnapshot() {
        return sinceSnapshot > notesBeforeSnapshot;
    }

    @Override
    public void flush() {
        if (underWay < written()) {
            underWay = written();
            flushing.accept(underWay);
        }
    }

    void onFlushed(long position) {
        flushed = Math.max(flushed, position);
    }

    @Override
    public long written() {
        return dropped + notes.size();
    }

    @Override
    public long flushed() {
        return flushed;
    }

    /** The first so many notes that were not flushed reach the disk nevertheless. */
    void crash(int lucky) {
        int kept = (int) Math.min(notes.size(), flushed - dropped + lucky);
        notes.subList(kept, notes.size()).clear();
        flushed = written();
        underWay = flushed;
    }

    @Override
    public void recover(LogStorage to) {
        notes.forEach(note -> note.tell.accept(to));
    }
}

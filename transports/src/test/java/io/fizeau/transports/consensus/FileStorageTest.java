package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.cluster.FsyncPolicy;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileStorageTest {
    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void write() {
        file = directory.resolve("member.log");
        try (FileStorage storage = FileStorage.create(file, 7, 1, FsyncPolicy.ON)) {
            storage.writePromise(3, 2);
            storage.writeEntry(1, 3, text("one"), 3);
            storage.writeEntry(2, 3, text("two"), 3);
            storage.fsync();
        }
    }

    private static DirectBuffer text(String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    private List<String> recovered() {
        List<String> records = new ArrayList<>();
        try (FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.ON)) {
            storage.recover(new LogStorage() {
                @Override
                public void writePromise(long ballot, int vote) {
                    records.add("promise " + ballot + " " + vote);
                }

                @Override
                public void writeEntry(long index, long ballot, DirectBuffer content, int length) {
                    records.add(index + " " + ballot + " " + content.getStringWithoutLengthAscii(0, length));
                }

                @Override
                public void writeCommitIndex(long index) {
                    records.add("committed " + index);
                }

                @Override
                public void writeSnapshot(long index, long ballot, long last, DirectBuffer state, int length) {
                    records.add(
                            "snapshot " + index + " " + ballot + " " + state.getStringWithoutLengthAscii(0, length));
                }
            });
        }
        return records;
    }

    @Test
    void shouldRecoverFsyncedRecords() {
        assertThat(recovered()).containsExactly("promise 3 2", "1 3 one", "2 3 two");
    }

    @Test
    void shouldRecoverFromATailThatIsTornAtAnyByte() throws IOException {
        int durableBytes = (int) Files.size(file);
        byte[] bytes = withUnsyncedEntries("three");

        for (int length = durableBytes; length < bytes.length; length++) {
            for (int zeros : new int[] {0, bytes.length - length, 4_096}) {
                Files.write(file, Arrays.copyOf(Arrays.copyOf(bytes, length), length + zeros));

                assertThat(recovered()).containsExactly("promise 3 2", "1 3 one", "2 3 two");
                assertThat(file).hasSize(durableBytes);
            }
        }
    }

    @Test
    void shouldAppendAfterATornTailWithAHole() throws IOException {
        int durableBytes = (int) Files.size(file);
        byte[] bytes = withUnsyncedEntries("three", "four");
        Arrays.fill(bytes, durableBytes, durableBytes + 8, (byte) 0);
        Files.write(file, bytes);

        append("again");

        assertThat(recovered()).containsExactly("promise 3 2", "1 3 one", "2 3 two", "3 3 again");
    }

    /** The node may have acknowledged these records, or will do so after its restart. */
    @Test
    void shouldKeepAndProtectCompleteRecordsAfterTheDurableLength() throws IOException {
        byte[] bytes = withUnsyncedEntries("three");
        Files.write(file, bytes);

        assertThat(recovered()).endsWith("3 3 three");
        assertRejected(Arrays.copyOf(Files.readAllBytes(file), bytes.length - 1));
    }

    /** Returns the file's content between the write of these entries and its fsync. */
    private byte[] withUnsyncedEntries(String... contents) throws IOException {
        byte[] before = Files.readAllBytes(file);
        append(contents);
        byte[] after = Files.readAllBytes(file);
        System.arraycopy(before, 0, after, 0, before.length);
        return after;
    }

    private void append(String... contents) {
        try (FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.ON)) {
            storage.recover(new LogStorage() {});
            for (int i = 0; i < contents.length; i++) {
                storage.writeEntry(3L + i, 3, text(contents[i]), contents[i].length());
            }
            storage.fsync();
        }
    }

    @Test
    void shouldCompactEntriesCoveredBySnapshot() {
        try (FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.ON)) {
            storage.recover(new LogStorage() {});
            storage.writeEntry(3, 3, text("replaced"), 8);
            storage.writeSnapshot(1, 3, 2, text("state"), 5);
            storage.writeEntry(3, 4, text("three"), 5);
            storage.writeCommitIndex(2);
            storage.fsync();
        }

        assertThat(recovered())
                .containsExactly("snapshot 1 3 state", "promise 3 2", "2 3 two", "3 4 three", "committed 2");
    }

    @Test
    void shouldRejectABitFlipZerosOrTruncationAtAnyFsyncedByte() throws IOException {
        byte[] intact = Files.readAllBytes(file);
        for (int offset = 0; offset < intact.length; offset++) {
            byte[] flipped = intact.clone();
            flipped[offset] ^= (byte) 0x80;
            assertRejected(flipped);

            byte[] zeroed = intact.clone();
            Arrays.fill(zeroed, offset, Math.min(offset + 32, intact.length), (byte) 0);
            assertRejected(zeroed);

            byte[] truncated = Arrays.copyOf(intact, offset);
            assertRejected(truncated);
            assertRejected(Arrays.copyOf(truncated, intact.length));
        }
    }

    @Test
    void shouldRejectAValidRecordAtAnotherOffset() throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int recordBytes = LogFile.RECORD_HEADER_BYTES + 3;
        System.arraycopy(bytes, bytes.length - 2 * recordBytes, bytes, bytes.length - recordBytes, recordBytes);

        assertRejected(bytes);
    }

    private void assertRejected(byte[] bytes) throws IOException {
        Files.write(file, bytes);
        assertThatThrownBy(this::recovered)
                .isInstanceOf(TransportException.class)
                .hasMessageContainingAll("corrupt", "must not vote");
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void shouldRejectAForeignOrMissingLog() throws IOException {
        assertThatThrownBy(() -> FileStorage.open(file, 7, 2, FsyncPolicy.ON))
                .hasMessageContaining("belongs to node 1 of cluster 7");
        assertThatThrownBy(() -> FileStorage.open(file, 8, 1, FsyncPolicy.ON))
                .hasMessageContaining("belongs to node 1 of cluster 7");

        Files.delete(file);
        assertThatThrownBy(this::recovered).hasMessageContaining("missing");
        assertThat(file).doesNotExist();
    }

    @Test
    void shouldNotCompactALogThatWasCorruptedWhileOpen() throws IOException {
        try (FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.ON)) {
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), LogFile.FILE_HEADER_BYTES));

            assertThatThrownBy(() -> storage.writeSnapshot(1, 3, 2, text("state"), 5))
                    .hasMessageContaining("corrupt");
            assertThatThrownBy(() -> storage.writePromise(4, 0)).hasMessageContaining("corrupt");
        }
    }

    @Test
    void shouldNotOverwriteForeignFiles() throws IOException {
        Path sibling = Files.writeString(directory.resolve("member.log.new"), "user data");
        try (FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.ON)) {
            storage.writeSnapshot(1, 3, 2, text("state"), 5);
            Files.delete(file);
            Files.writeString(file, "user data");

            assertThatThrownBy(() -> storage.writeSnapshot(2, 3, 2, text("state"), 5))
                    .hasMessageContaining("not a log");
        }
        assertThatThrownBy(() -> FileStorage.create(file, 7, 1, FsyncPolicy.ON)).hasMessageContaining("already exists");

        assertThat(file).hasContent("user data");
        assertThat(sibling).hasContent("user data");
    }

    /** Only the tail is read, so damage far before it does not matter. Replaced entries keep their order. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCompactALongLogWithoutReadingItsHead(boolean isReopened) throws IOException {
        FileStorage storage = FileStorage.open(file, 7, 1, FsyncPolicy.OFF);
        for (int index = 3; index <= 10_000; index++) {
            storage.writeEntry(index, 3, text("x".repeat(100)), index > 9_998 ? 1 : 100);
        }
        storage.fsync();
        if (isReopened) {
            storage.close();
            storage = FileStorage.open(file, 7, 1, FsyncPolicy.OFF);
        }
        try (FileStorage open = storage;
                FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(1_000), 1_000);
            open.writePromise(4, 0);
            open.writeEntry(10_000, 4, text("y"), 1);
            open.writeSnapshot(9_998, 3, 10_000, text("state"), 5);
        }

        assertThat(recovered())
                .containsExactly("snapshot 9998 3 state", "promise 4 0", "9999 3 x", "10000 3 x", "10000 4 y");
    }

    @Test
    void shouldFsyncTheDirectoryAfterCreatingALog() throws IOException {
        Path created = directory.resolve("created.log");
        Path dump = directory.resolve("fsync.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            FileStorage.create(created, 7, 1, FsyncPolicy.ON).close();
            recording.stop();
            recording.dump(dump);
        }

        assertThat(RecordingFile.readAllEvents(dump).stream().map(event -> event.getString("path")))
                .containsSubsequence(created.toString(), directory.toString());
    }
}

package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.document.ShellCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunTransferTest {
    private static final String RUN = "20260101T000000Z-run";

    @TempDir
    Path directory;

    @TempDir
    Path out;

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(new byte[1000]);
            }
        }
        return bytes.toByteArray();
    }

    private List<Path> fetch(byte[] zip, int status) throws IOException {
        Path file = Files.write(directory.resolve("runs.zip"), zip);
        try (HostShell host = new HostShell(HostShell.LOCALHOST, RemoteLauncher.SSH, directory, false)) {
            return RunTransfer.fetch(host, "cat " + ShellCommand.quoted(file.toString()) + "; exit " + status, out);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../x",
                "/x",
                ".profile",
                "bin/ls",
                RUN,
                RUN + "/../../x",
                RUN + "/.git/config",
                RUN + "/a\033[2J"
            })
    void shouldRejectPathsThatAreNotFilesOfARun(String name) {
        assertThatThrownBy(() -> fetch(zip(RUN + "/jmh.json", name), 0))
                .hasMessageContaining("not a file of a run")
                .hasMessageNotContaining("\033");
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void shouldNotWriteThroughAnExistingNameOrAcceptHtml() throws IOException {
        Files.createSymbolicLink(out.resolve(RUN), directory);

        assertThat(fetch(zip(RUN + "/jmh.json", RUN + "/report.html"), 0)).containsExactly(out.resolve(RUN + "-2"));
        assertThat(out.resolve(RUN + "-2").toFile().list()).containsExactly("jmh.json");
        assertThat(directory.resolve("jmh.json")).doesNotExist();
        Files.delete(out.resolve(RUN));
    }

    @Test
    void shouldDiscardAnInterruptedTransfer() {
        assertThatThrownBy(() -> fetch(zip(RUN + "/jmh.json"), HostShell.CONNECTION_LOST_STATUS))
                .hasMessageContaining("connection broke");
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void shouldLimitTheTotalUncompressedSize() {
        assertThatThrownBy(() -> RunTransfer.extract(new ByteArrayInputStream(zip(RUN + "/a", RUN + "/b")), out, 1999))
                .hasMessageContaining("limit of 1999 bytes");
    }
}

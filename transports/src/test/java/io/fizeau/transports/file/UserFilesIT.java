package io.fizeau.transports.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No registered transport whose address contains a path deletes or overwrites the user's files there. */
@Timeout(90)
class UserFilesIT {
    @TempDir
    private Path temp;

    static Stream<String> transports() {
        final Transports transports = Transports.installed();
        return transports.transports().keySet().stream()
                .filter(name -> transports.resolve(name).guarantees().has(Guarantee.CROSSES_PROCESSES))
                .filter(name -> !(transports.resolve(name).loopbackAddress() instanceof HostPort));
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectAnExistingPath(final String spec) throws IOException {
        final Path directory = Files.createDirectory(temp.resolve("data"));
        final Path file = Files.writeString(directory.resolve("notes.txt"), "mine");
        final Path empty = Files.createDirectory(temp.resolve("empty"));
        final Path link = Files.createSymbolicLink(temp.resolve("link"), directory);

        for (final Path path : List.of(directory, file, empty, link)) {
            try (Node node = open(spec)) {
                assertThatThrownBy(() -> listen(node, spec, path))
                        .isInstanceOf(TransportException.class)
                        .hasMessageContaining(path.toString());
            }
            assertThat(path).exists();
            assertThat(file).hasContent("mine");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldKeepFilesAddedWhileListening(final String spec) throws IOException {
        final Path path = temp.resolve("address");
        final Path data = Files.createDirectory(temp.resolve("data"));
        final Path linked = Files.writeString(data.resolve("notes.txt"), "mine");
        try (Node node = open(spec)) {
            listen(node, spec, path);
            if (!Files.isDirectory(path)) {
                Files.move(path, temp.resolve("socket"));
                Files.createDirectory(path);
            }
            Files.writeString(path.resolve("2026-01"), "mine");
            Files.createSymbolicLink(path.resolve("link"), data);
        }

        assertThat(linked).hasContent("mine");
        assertThat(path.toFile().list()).containsExactlyInAnyOrder("2026-01", "link");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldDeleteItsOwnFiles(final String spec) {
        try (Node node = open(spec)) {
            listen(node, spec, temp.resolve("address"));
            assertThat(temp).isNotEmptyDirectory();
        }

        assertThat(temp).isEmptyDirectory();
    }

    private static Node open(final String spec) {
        return Transports.installed().resolve(spec).open(NodeContext.named("files", error -> {}));
    }

    private static void listen(final Node node, final String spec, final Path path) {
        final Address address = Transports.installed().resolve(spec).loopbackAddress() instanceof Channel channel
                ? new Channel(channel.uri() + "?dir=" + path, 7)
                : new LocalPath(path.toString());
        node.listen(address, (connection, buffer, offset, length) -> Delivery.CONSUMED);
    }
}

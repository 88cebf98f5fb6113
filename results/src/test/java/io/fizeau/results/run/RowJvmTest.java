package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RowJvmTest {
    private static final String C1 = "-XX:TieredStopAtLevel=1";

    static List<Path> referenceRuns() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("reference"))) {
            return files.filter(file -> file.toString().endsWith(".zip"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("referenceRuns")
    void shouldGiveOnlyTheRowsOfRecoveryItsOption(Path file) {
        assertThat(RunReader.read(file).rows())
                .filteredOn(row -> !row.successfulForks().isEmpty())
                .isNotEmpty()
                .allSatisfy(row -> {
                    boolean isRecovery = row.key().simpleName().startsWith("LossRecoveryBenchmark.");
                    JvmDescription client = row.jvm().orElseThrow();
                    assertThat(client.options()).contains("-Xmx512m").noneMatch(option -> option.contains("/dev/shm"));
                    assertThat(Stream.concat(Stream.of(client), row.serverJvm().stream()))
                            .allSatisfy(jvm -> {
                                assertThat(jvm.options().contains(C1)).isEqualTo(isRecovery);
                                assertThat(jvm.version()).isNotEmpty();
                                assertThat(jvm.collector()).isEqualTo("Serial GC");
                                assertThat(jvm.maxHeapBytes()).hasValue(512 << 20);
                            });
                });
    }

    @Test
    void shouldKeepWhatTheForksOfAJmhFileShare(@TempDir Path temp) throws IOException {
        String entry =
                "{'benchmark': '%s', 'mode': 'avgt', %s 'primaryMetric': {'scoreUnit': 'ns/op', 'rawData': [[1]]}}";
        String json = List.of(
                        entry.formatted("p.B.one", "'jdkVersion': '21', 'jvmArgs': ['-Dfile=/1', '-Da=b c', '-Xint'],"),
                        entry.formatted("p.B.one", "'jdkVersion': '21', 'jvmArgs': ['-Dfile=/2', '-Da=b c', '-Xint'],"),
                        entry.formatted("p.B.two", ""))
                .toString();

        List<Row> rows = RunReader.read(Files.writeString(temp.resolve("jmh.json"), json.replace('\'', '"')))
                .rows();

        JvmDescription jvm = rows.get(0).jvm().orElseThrow();
        assertThat(jvm.version()).isEqualTo("21");
        assertThat(jvm.options()).containsExactly("-Da=b c", "-Xint");
        assertThat(jvm.maxHeapBytes()).isEmpty();
        assertThat(rows.get(0).serverJvm()).isEmpty();
        assertThat(rows.get(1).jvm()).isEmpty();
    }

    @Test
    void shouldNameRowsByTheCoarsestPropertyThatSeparatesThem() {
        List<Row> rows = Stream.of("p.B.one", "p.B.two")
                .flatMap(benchmark -> Stream.of("a", "b")
                        .flatMap(variant -> Stream.of("1", "2")
                                .map(size -> new RowKey(benchmark, Map.of("variant", variant, "size", size)))))
                .map(key -> new Row(key, List.of(), Optional.empty()))
                .toList();

        assertThat(RowGroups.byValue(rows, row -> true)).containsEntry(true, "");
        assertThat(RowGroups.byValue(rows, row -> row.key().benchmark())).containsEntry("p.B.two", "B.two");
        assertThat(RowGroups.byValue(rows, row -> row.key().variant())).containsEntry("a", "variant a");
        assertThat(RowGroups.byValue(rows, row -> rows.indexOf(row) < 2)).containsEntry(true, "B.one of variant a");
        Map<Boolean, String> names = RowGroups.byValue(rows, row -> rows.indexOf(row) == 0);
        assertThat(names).containsEntry(true, "B.one size=1 variant=a");
        assertThat(names.get(false)).endsWith(" and 3 more");
    }
}

package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StoreQueryTest {
    @TempDir
    private Path temp;

    private Path store;

    @BeforeEach
    void setUp() {
        final Path runs = temp.resolve("runs");
        // The directory name needs SQL quoting.
        store = temp.resolve("it's a store");
        ParquetStore.update(
                StoreFixture.unnamed(
                        List.of(StoreFixture.run(runs, "first", 1, 8_000), StoreFixture.run(runs, "second", 2, 9_000))),
                store,
                false,
                new ExportProgress(line -> {}, () -> 0));
    }

    @Test
    void shouldQueryAllPartitions() {
        assertThat(query("SELECT month, min(value) FROM forks WHERE metric = 'p50' AND unit = 'ns' AND value < 10_000"
                        + " AND benchmark LIKE '%closed' AND transport = 'tcp-nio' GROUP BY month ORDER BY month"))
                .containsExactly(List.of("2026-01", 8_000.0), List.of("2026-02", 9_000.0));
        assertThat(query("SELECT params['rate'] FROM rows WHERE rate = 10000 LIMIT 1"))
                .containsExactly(List.of("10k"));
        assertThat(query("SELECT count(*) FROM brackets")).containsExactly(List.of(0L));
    }

    @Test
    void shouldJoinForksWithVariantsAndExposeTheKindsOfFindings() {
        final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve("gc")).transport("udp", "spinning");
        builder.useVariant("g1", "-XX:+UseG1GC").closed(0, "udp", 100);
        builder.tck(0, "FAILED", "order").useVariant("zgc", "-XX:+UseZGC").closed(0, "udp", 200);
        builder.tck(0, "PASSED", "").manifest().put("baseline", "zgc");
        ParquetStore.update(
                StoreFixture.unnamed(List.of(builder.write())), store, false, new ExportProgress(line -> {}, () -> 0));

        assertThat(query("SELECT jvm_args, baseline, value FROM forks JOIN variants USING (run, variant)"
                        + " WHERE metric = 'p50' ORDER BY value"))
                .containsExactly(List.of("-XX:+UseG1GC", false, 100.0), List.of("-XX:+UseZGC", true, 200.0));
        assertThat(query("SELECT variant, kind, details['detail'] FROM findings WHERE run = 'gc'"))
                .containsExactly(List.of("zgc", "TCK_FAULT", "order"));
    }

    @Test
    void shouldAllowOnlySingleSelect() throws IOException {
        final Path target = temp.resolve("target");
        final Path part = ApacheParquetReader.files(store, StoreTable.FORKS).get(0);
        final byte[] before = Files.readAllBytes(part);

        assertRejected("COPY (SELECT 1) TO '" + target + "'", "only a single SELECT statement is allowed");
        assertRejected(
                "COPY (SELECT 1) TO '" + part.toString().replace("'", "''") + "'",
                "only a single SELECT statement is allowed");
        assertRejected("SELECT 1; COPY (SELECT 1) TO '" + target + "'", "only a single SELECT statement is allowed");
        assertRejected("SELECT 1; SELECT 2", "only a single SELECT statement is allowed; found 2");
        assertRejected("SET enable_external_access = true", "only a single SELECT statement is allowed");
        assertThat(target).doesNotExist();
        assertThat(Files.readAllBytes(part)).isEqualTo(before);
    }

    @Test
    void shouldDenyAccessToFilesOutsideStore() throws IOException {
        final Path secret = Files.writeString(temp.resolve("secret.csv"), "a\n1\n");

        assertRejected("FROM read_csv('" + secret + "')", "Permission Error: Cannot access file \"" + secret);
        assertRejected("FROM '" + secret + "'", "Permission Error: Cannot access file \"" + secret);
        assertRejected("FROM glob('" + temp + "/*')", "Permission Error: Cannot access file");
    }

    @Test
    void shouldReportSqlErrorsInOneLine() {
        assertRejected("SELEC 1", "Parser Error: syntax error at or near \"SELEC\"");
        assertRejected("", "only a single SELECT statement is allowed; found 0");
        assertRejected("SELECT valu FROM forks", "Binder Error: Referenced column \"valu\" not found in FROM clause!");
        assertRejected("FROM fork", "Catalog Error: Table with name fork does not exist! Did you mean \"forks\"?");
    }

    @Test
    void shouldSuggestExportIfStoreIsMissing() {
        assertThatThrownBy(() -> StoreQuery.execute(
                        temp.resolve("none"), "SELECT 1", 0, ParquetStoreIT.collectingHandler(new ArrayList<>())))
                .isInstanceOf(ResultsException.class)
                .hasMessage(temp.resolve("none") + ": contains no store: create one with 'fizeau export'");
    }

    @Test
    void shouldReportOmittedRowsAndColumns() {
        assertThat(text("SELECT i AS number, 'text ' || i AS words FROM range(100) t(i)", 3, 80))
                .isEqualTo("""
                        number  words
                             0  text 0
                             1  text 1
                             2  text 2
                        (3 of 100 rows; --limit 0 or --format csv for all)
                        """);
        assertThat(text("SELECT 1 AS one, repeat('x', 50) AS long, repeat('y', 50) AS longer", 3, 36))
                .isEqualTo("""
                        one  long
                          1  xxxxxxxxxxxxxxxxxxxxxxxxxxx\u2026
                        (1 row, 2 of 3 columns; --format csv for all)
                        """);
        assertThat(text(
                        "SELECT 1234.56789::DOUBLE, 1e300::DOUBLE, NULL, 2.0::DOUBLE, MAP {'a': 'b', 'c': 'd'} WHERE true",
                        0,
                        500))
                .contains("1234.57 ", " 1E+300 ", " - ", " 2 ", "  a=b c=d", "(1 row)");
    }

    @Test
    void shouldWriteLosslessCsvAndJson() throws IOException {
        final String sql =
                "SELECT 0.1 + 0.2::DOUBLE AS d, 'a \"b\",' AS t, NULL AS n, true AS f, 12345678901234567890::HUGEINT AS h,"
                        + " MAP {'k': 'v'} AS m, 'nan'::DOUBLE AS x, TIMESTAMP '2026-01-02 03:04:05.678' AS s";

        assertThat(written(QueryFormat.CSV, sql))
                .isEqualTo("d,t,n,f,h,m,x,s\r\n0.30000000000000004,\"a \"\"b\"\",\",,true,12345678901234567890,"
                        + "\"{\"\"k\"\":\"\"v\"\"}\",,2026-01-02T03:04:05.678Z\r\n");
        final JsonNode json =
                new JsonMapper().readTree(written(QueryFormat.JSON, sql)).get(0);
        assertThat(json.toString())
                .isEqualTo(
                        "{\"d\":0.30000000000000004,\"t\":\"a \\\"b\\\",\",\"n\":null,\"f\":true,\"h\":12345678901234567890,"
                                + "\"m\":{\"k\":\"v\"},\"x\":null,\"s\":\"2026-01-02T03:04:05.678Z\"}");
        assertThat(written(QueryFormat.JSON, "SELECT 1 WHERE false").strip()).isEqualTo("[]");
    }

    private List<List<Object>> query(final String sql) {
        final List<List<Object>> lines = new ArrayList<>();
        StoreQuery.execute(store, sql, 0, ParquetStoreIT.collectingHandler(lines));
        return lines;
    }

    private void assertRejected(final String sql, final String message) {
        assertThatThrownBy(() -> query(sql))
                .isInstanceOf(ResultsException.class)
                .hasMessageStartingWith(message)
                .extracting(e -> e.getMessage().lines().count())
                .isEqualTo(1L);
    }

    private String written(final QueryFormat format, final String sql) {
        final StringWriter out = new StringWriter();
        format.write(handler -> StoreQuery.execute(store, sql, 0, handler), new PrintWriter(out), 0, 120);
        return out.toString();
    }

    private String text(final String sql, final int limit, final int columns) {
        final StringWriter out = new StringWriter();
        QueryFormat.TEXT.write(
                handler -> StoreQuery.execute(store, sql, 0, handler), new PrintWriter(out), limit, columns);
        return out.toString();
    }
}

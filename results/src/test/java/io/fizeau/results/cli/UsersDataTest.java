package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' results are neither lost nor misread, and their text stays text. */
class UsersDataTest {
    @TempDir
    Path temp;

    @Test
    void shouldKeepEachResultOfANightlyJob() throws IOException {
        String store = temp.resolve("store").toString();
        for (int score : new int[] {100, 200, 200, 300}) {
            Path file = jmhFile(score == 300 ? "b" : "a", "x", score);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            execute(0, "export", "--out", store, file.toString());
            Files.delete(file);
        }

        assertThat(execute(0, "query", "--store", store, "--format=csv", "select run, value from metrics order by 2")
                        .lines())
                .containsExactly("run,value", "result.json,100", "result.json 2,200", "result.json 3,300");
    }

    @Test
    void shouldFollowAFileThatWasMoved() throws IOException {
        String store = temp.resolve("store").toString();
        Path file = jmhFile("a", "x", 100);
        execute(0, "export", "--out", store, file.toString());

        execute(
                0,
                "export",
                "--out",
                store,
                Files.copy(file, temp.resolve("copy.json")).toString());
        execute(
                0,
                "export",
                "--out",
                store,
                Files.move(file, temp.resolve("moved.json")).toString());
        execute(0, "export", "--out", store, "--prune", "b=" + jmhFile("b", "x", 200));

        assertThat(execute(0, "query", "--store", store, "--format=csv", "select run, value from metrics order by 2")
                        .lines())
                .containsExactly("run,value", "result.json,100", "b,200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run=7/store", "month=1/st[3]", "s*"})
    void shouldTakeTheStoresPathLiterally(String name) throws IOException {
        String store = temp.resolve(name).toString();
        execute(
                0,
                "export",
                "--out",
                temp.resolve("st3").toString(),
                jmhFile("b", "x", 200).toString());
        execute(0, "export", "--out", store, jmhFile("a", "x", 100).toString());

        assertThat(execute(0, "query", "--store", store, "--format=csv", "select run, value, month from metrics")
                        .lines())
                .containsExactly("run,value,month", "result.json,100,unknown");
    }

    @Test
    void shouldFailIfTheOutputCannotBeWritten() throws IOException {
        Writer closed = Writer.nullWriter();
        closed.close();
        StringWriter err = new StringWriter();

        int status = ResultsCommand.commandLine()
                .setOut(new PrintWriter(closed))
                .setErr(new PrintWriter(err))
                .execute("show", "--format=csv", jmhFile("a", "x", 1).toString());

        assertThat(status).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(err.toString()).contains("cannot be written");
    }

    @Test
    void shouldEscapeMarkdown() throws IOException {
        Path file = jmhFile("a", "List<a_b>*|", 1);
        Files.writeString(file, Files.readString(file) + Files.readString(jmhFile("b", "Set", 2)));

        assertThat(execute(0, "show", "--format=markdown", file.toString())).contains("| B.c | List\\<a\\_b>\\*\\|");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "=1+1, '=1+1",
                "@SUM(A1), '@SUM(A1)",
                "-2+cmd|x!A0, '-2+cmd|x!A0",
                "'=1, ''=1",
                "-Xmx1g, -Xmx1g",
                "-1.5, -1.5"
            })
    void shouldExportAFormulaAsText(String value, String field) throws IOException {
        execute(
                0,
                "export",
                "--format=csv",
                "--out",
                temp.resolve("csv").toString(),
                jmhFile("a", value, 1).toString());

        assertThat(temp.resolve("csv/parameters.csv")).content().contains(",type," + field + ',');
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"Benchmark\",\"Mode\",\"Threads\" | JMH's CSV result",
                "Benchmark      Mode  Cnt  Score | JMH's text output",
                "Value     Percentile TotalCount 1/(1-Percentile) | .hgrm"
            })
    void shouldNameAnotherFormatOfResults(String start, String name) throws IOException {
        assertThat(execute(
                        2,
                        "show",
                        Files.writeString(temp.resolve("result"), start).toString()))
                .contains(name, "-rf json");
    }

    @Test
    void shouldReadANumberInQuotes() throws IOException {
        Path file = jmhFile("a", "x", 12);
        String clean = execute(0, "show", "--format=csv", file.toString());
        Files.writeString(file, Files.readString(file).replace("12", "\"12\""));

        assertThat(execute(0, "show", "--format=csv", file.toString()))
                .isEqualTo(clean)
                .contains(",12,");
    }

    private Path jmhFile(String directory, String type, int score) throws IOException {
        return Files.writeString(
                Files.createDirectories(temp.resolve(directory)).resolve("result.json"), """
                [{"benchmark": "a.B.c", "mode": "avgt", "params": {"type": "%s"},
                  "primaryMetric": {"score": %d, "scoreUnit": "ns/op", "rawData": [[%<d]]}}]
                """.formatted(type, score));
    }

    private static String execute(int status, String... arguments) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        assertThat(ResultsCommand.commandLine().setOut(writer).setErr(writer).execute(arguments))
                .as("%s", out)
                .isEqualTo(status);
        return out.toString();
    }
}

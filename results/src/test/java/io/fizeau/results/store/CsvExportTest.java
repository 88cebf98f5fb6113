package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.run.RunArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvExportTest {
    private static final ExportProgress SILENT = new ExportProgress(line -> {}, () -> 0);

    @TempDir
    private Path temp;

    @Test
    void shouldReplaceOnlyTheFilesOfAnEarlierExport() throws IOException {
        final List<Path> runs = List.of(StoreFixture.run(temp.resolve("runs"), "csv", 1, 8_000));
        export(runs, temp);
        assertThat(export(runs, temp).readCount()).isEqualTo(1);
        final Path rows = Files.writeString(temp.resolve("rows.csv"), "mine");

        assertThatThrownBy(() -> export(runs, temp)).hasMessageContaining("rows.csv: exists");

        assertThat(rows).hasContent("mine");
    }

    @Test
    void shouldWriteTheColumnsThatNotebooksRead() throws IOException {
        final Path run = StoreFixture.run(temp.resolve("runs"), "csv", 1, 8_000);
        final Path out = temp.resolve("out");

        assertThat(export(List.of(run), out).readCount()).isEqualTo(1);

        assertThat(header(out, "runs"))
                .isEqualTo(
                        "run,side,location,label,started_at,ended_at,complete,incomplete_reason,preset,topology,version,commit,host_name,cpu,"
                                + "cpus,kernel,jdk,command,hosts,project_commit,project_date,project_dirty");
        assertThat(header(out, "rows"))
                .isEqualTo(
                        "run,row,benchmark,benchmark_full,mode,variant,transport,wait_strategy,message_bytes,rate,impair,params,"
                                + "forks_ok,forks_failed,valid,reasons,warnings,suite,lead_metric,scenario,name,workload,transport_name,"
                                + "transport_options,top_layer,plugin,congestion,rto_min_ns,link_delay_ns,link_loss_percent,link_bits_per_s,"
                                + "link_without_loss,limited_by,evidence,title,colour,jdk,jvm_args,server_jvm_args,choice");
        assertThat(header(out, "metrics"))
                .isEqualTo(
                        "run,row,benchmark,variant,transport,message_bytes,rate,impair,metric,unit,better,value,min,max,forks,"
                                + "valid,uncertain,lower_bound,within_run_low,within_run_high,jmh_score,jmh_error,label,text,host_state");
        assertThat(header(out, "forks"))
                .isEqualTo(
                        "run,row,benchmark,variant,transport,message_bytes,rate,impair,fork,round,metric,unit,better,value,valid,"
                                + "uncertain");
        assertThat(header(out, "percentiles"))
                .isEqualTo(
                        "run,row,benchmark,variant,transport,message_bytes,rate,impair,latency,percentile,value_ns,min_ns,max_ns,beyond,valid,"
                                + "uncertain");
        assertThat(header(out, "brackets"))
                .isEqualTo("run,variant,transport,message_bytes,impair,part,sustained_per_s,failed_per_s,state,reason");
        try (Stream<Path> files = Files.list(out)) {
            assertThat(files).hasSize(StoreTable.values().length);
        }
    }

    @Test
    void shouldWriteWhatWasMeasured() throws IOException {
        final Path run = StoreFixture.run(temp.resolve("runs"), "csv", 1, 8_000);
        final Path out = temp.resolve("out");
        CsvExport.write(List.of(new RunArgument("csv", run)), out, SILENT);

        assertThat(out.resolve("runs.csv"))
                .content()
                .contains(",\"csv, \"\"quoted\"\"\",2026-01-03T10:11:12.345678901Z,", ",2,Linux version 6");
        assertThat(out.resolve("rows.csv"))
                .content()
                .contains("csv,0,RoundTripBenchmark.closed,io.fizeau.bench.suite.RoundTripBenchmark.closed,"
                        + "sample,,tcp-nio,,32,,,\"{\"\"messageBytes\"\":\"\"32\"\",\"\"transport\"\":\"\"tcp-nio\"\"}\","
                        + "3,1,true,,\"1 of 4 forks failed: it \"\"broke\"\",\nbadly\"")
                .contains(",OpenLoopBenchmark.offered,", ",tcp-nio,,32,10000,,");
        assertThat(out.resolve("forks.csv"))
                .content()
                .contains(
                        "csv,0,RoundTripBenchmark.closed,,tcp-nio,32,,,3,1,p50,ns,lower,8001,true,false\r\n",
                        "csv,1,RoundTripBenchmark.closed,,udp?mtu=1400,32,,,1,0,p50,ns,lower,8800,",
                        ",tcp-nio,32,10000,,2,0,p99,ns,lower,12000.25,")
                .doesNotContain("NaN", "E-", "null");
        assertThat(out.resolve("percentiles.csv"))
                .content()
                .contains("csv,0,RoundTripBenchmark.closed,,tcp-nio,32,,,sample,90,8002,8000,8002,612,true,false\r\n");
    }

    @Test
    void shouldExportOnlyGivenRunsAndKeepFilesIfNoneIsReadable() throws IOException {
        final Path runs = temp.resolve("runs");
        final Path out = temp.resolve("out");
        export(List.of(StoreFixture.run(runs, "a", 1, 8_000)), out);
        export(List.of(StoreFixture.run(runs, "b", 1, 8_000)), out);
        assertThat(out.resolve("runs.csv")).content().contains("Z-b,").doesNotContain("Z-a,");

        final ExportReport none = export(List.of(runs.resolve("none")), out);

        assertThat(none.problems()).containsExactly(runs.resolve("none") + ": no such run folder or file");
        assertThat(out.resolve("runs.csv")).content().contains("Z-b,");
    }

    @Test
    void shouldExportTheValueOfTheTable() throws IOException {
        final Path run = new RunFolderBuilder(temp.resolve("run"))
                .closed(0, "tcp-nio", 100)
                .closed(1, "tcp-nio", 100)
                .closed(2, "tcp-nio", 800)
                .write();
        export(List.of(run), temp.resolve("out"));

        assertThat(RunResults.read(run).summaryText()).containsPattern("tcp-nio +200 ns");
        assertThat(temp.resolve("out/metrics.csv"))
                .content()
                .containsPattern(",p50,ns,lower,(200|199.9)[.\\d]*,100,800,3,");
    }

    @Test
    void shouldNameTheRunsAndTheirSidesEvenIfTheFileNamesAreEqual() throws IOException {
        final List<RunArgument> runs = new ArrayList<>();
        for (final String name : List.of("", "", "new", "new")) {
            final Path parent = temp.resolve("dir" + runs.size());
            runs.add(new RunArgument(name, StoreFixture.run(parent, "same", 1, 8_000 + runs.size())));
        }

        assertThat(CsvExport.write(runs, temp.resolve("out"), SILENT).readCount())
                .isEqualTo(4);

        assertThat(Files.readAllLines(temp.resolve("out/runs.csv")))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("run,side,"),
                        line -> assertThat(line).contains("dir0"),
                        line -> assertThat(line).contains("dir1"),
                        line -> assertThat(line).startsWith("new 1,new,"),
                        line -> assertThat(line).startsWith("new 2,new,"));
    }

    private static ExportReport export(final List<Path> runs, final Path out) {
        return CsvExport.write(StoreFixture.unnamed(runs), out, SILENT);
    }

    private static String header(final Path out, final String table) throws IOException {
        return Files.readAllLines(out.resolve(table + ".csv")).get(0);
    }
}

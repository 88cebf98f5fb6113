package io.fizeau.bench.common.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceParserTest {
    private static final long MS = 1_000_000;

    @TempDir
    Path directory;

    private TraceFile parse(String text) throws IOException {
        try (OutputStream records = Files.newOutputStream(directory.resolve("records"))) {
            return TraceParser.parse(Files.writeString(directory.resolve("t.csv"), text), 0, records);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time\trequest\tresponse\n0\t180\t4096\n0.25\t212\t96\n",
                "time,request,response\r\n0,180,4096\n0.25,212,96\n",
                "time;request;response\r\n0;180;4096\r\n0,25;212;96\r\n",
                "0;180;4096\n0,25;212;96\n",
                "\"time\",\"request\",\"response\"\n\"0\",\"180\",\"4096\"\n\"0.25\",\"212\",\"96\"\n",
                ",time,request,response\n0,0.0,180,4096\n1,0.25,212.0,96.0\n",
                "url,response_time,Response Bytes,timestamp,request_id,reqSize\n\"/a,b\",9,4096,5,7,180\n/c,9,96,5.25,8,212\n",
                "time,request,response,\n0,180,4096,\n,,,\n0.25,212,96,\n,,,\n",
                "time_usec,request,response\n0,180,4096\n250000,212,96\n",
                "Time (\u00b5s),request,response\r0,180,4096\r250000,212,96\r",
                "timeMs,in,out\n1767225600000,180,4096\n1767225600250,212,96\n",
                "time,bytes_sent,request_length\n0,4096,180\n0.25,96,212\n",
                "# time_us,response,request\n0,4096,180\n250000,96,212\n",
                "#,timems,request,response\n1,0,180,4096\n2,250,212,96\n",
                "# the time is in ms or not, sorted, no gaps\n0,180,4096\n#0.1,1,1\n0.25,212,96\n",
                "# a; b; c; \"d\n0, 180, 4096\n#x\n0.25, 212, 96"
            })
    void shouldReadTheCleanFilesTraceFromWhatOtherProgramsSave(String text) throws IOException {
        String clean = parse("0,180,4096\n0.25,212,96\n").id();

        assertThat(parse(text).id()).isEqualTo(clean);
        Path utf16 = Files.writeString(directory.resolve("utf16.csv"), '\uFEFF' + text, StandardCharsets.UTF_16LE);
        assertThat(TraceParser.parse(utf16, 0, OutputStream.nullOutputStream()).id())
                .isEqualTo(clean);
    }

    @Test
    void shouldKeepTheGapsScaleThemToTheRateAndRepeat() throws IOException {
        TraceFile file = parse("\uFEFFtime,request,response\r\n# Unix times\r\n1767225600.5,100,0\r\n\r\n"
                + "1767225600.501, 200, 9000\r\n1767225600.520,9000,300");
        ReplayTrace trace = ReplayTrace.map(directory.resolve("records"), file.workloadParam());

        assertThat(file.paddedRowCount()).isEqualTo(1);
        assertThat(file.largestMessageLine()).isEqualTo(5);
        assertThat(trace.statistics().ratePerSecond()).isEqualTo(100);
        assertThat(trace.speed(200)).isEqualTo(2);
        assertThat(trace.offsetNs(1, 100) - trace.offsetNs(0, 100)).isCloseTo(MS, within(2L));
        assertThat(trace.offsetNs(2, 200) - trace.offsetNs(0, 200)).isCloseTo(10 * MS, within(2L));
        assertThat(trace.offsetNs(4, 100) - trace.offsetNs(1, 100)).isCloseTo(30 * MS, within(2L));
        assertThat(trace.countWithin(10 * MS, 100)).isEqualTo(2);
        assertThat(trace.countWithin(59 * MS, 100)).isEqualTo(6);
        assertThat(trace.responseBytes(0)).isEqualTo(32);
        assertThat(trace.requestBytes(4)).isEqualTo(200);
    }

    @Test
    void shouldIdentifyATraceByItsRows() throws IOException {
        String id = parse("0,100,100\n1,100,100\n").id();

        assertThat(parse("a,b,c\n5.0,100,100\n6e0,100,100").id()).isEqualTo(id);
        assertThat(parse("0,100,100\n1,100,101\n").id()).isNotEqualTo(id);
        assertThat(parse("0,100,100\n1.1,100,100\n").id()).isNotEqualTo(id);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,1,1;1,1 | t.csv:2: expected the 3 fields",
                "x,64,64;1,1,1;2,1,1 | t.csv:1: the time 'x' is not a number",
                "a,b,c;0,1,1;a,b,c | t.csv:3: the time 'a'",
                "0,1,1;#;2,1,1;1,1,1 | t.csv:4: the time is earlier",
                "0,1,1;1,1.5,1 | t.csv:2: the request size '1.5'",
                "0,1,1;1,1,-1 | t.csv:2: the response size -1 must be",
                "0,1,1;1,1,67108865 | t.csv:2: the response size 67108865 must be",
                "1767225600000,1,1 | t.csv:1: the time '1767225600000' is out of range",
                "0,1,1;1e-999999999,1,1 | t.csv:2: the time",
                "1,1,1;1,1,1 | at least two rows with different times",
                "time,request,response;0,1,1;#N/A,1,1;1,1,1 | t.csv:3: the time '#N/A' is not a number",
                "time,request,response;0,1,1;1,1,024,1 | t.csv:3: expected the 3 fields of the header, but found 4",
                "0,1,1;1,4.000,1 | t.csv:2: the request size '4.000'",
                "My trace,,;time,request,response;0,1,1;1,1,1 | t.csv:1: 'My trace' is not a header",
                "time,a,b,c;0,1,1,1;1,1,1,1 | t.csv:1: the header does not tell which column is the request",
                "a,b,request;0,1,1;1,1,1 | t.csv:1: the header does not tell which column is the time",
                "time,request,response_KiB;0,1,1;1,1,1 | t.csv:1: the column 'response_KiB' must be",
                "msec,request,response;0,1,1;1,1,1 | t.csv:1: the column 'msec' must be",
                "time,request,response,note;0,1,1,a;1,1,1,\"b;2,1,1,c | t.csv:3: a quote is not closed",
                "0,1,1;#\u00a1VALOR!,1,1;1,1,1 | t.csv:2: the time '#",
                "#N/A,#N/A,#N/A;0,1,1;1,1,1 | t.csv:1: the time '#N/A'",
                "time,status,bytes;0,200,1;1,404,1 | t.csv:1: the column 'status' must be the request size",
                "time,request_bytes,response_ms;0,1,1;1,1,1 | t.csv:1: the column 'response_ms' must be the response size",
                "time (\uFFFDs),request,response;0,1,1;1,1,1 | is not UTF-8, so its unit is unknown",
                "a,b,c | at least two rows"
            })
    void shouldNameTheLineOfAnError(String lines, String message) {
        assertThatThrownBy(() -> parse(lines.replace(';', '\n'))).hasMessageContaining(message);
    }

    @Test
    void shouldRejectAFileWithoutLines() {
        assertThatThrownBy(() -> parse("0".repeat(5_000))).hasMessageContaining("t.csv:1: the row exceeds");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time_ms,elapsed,response,request,IdleTime",
                "timeStamp (ms),elapsed,response,request,IdleTime",
                "Time [ms],request_count,response_bytes,request_bytes,connect_time"
            })
    void shouldPreferTheHeadingThatFitsBest(String header) throws IOException {
        String id = parse("0,120,900\n0.01,120,900\n").id();

        assertThat(parse(header + "\n1700000000000,12,900,120,0\n1700000000010,11,900,120,0\n")
                        .id())
                .isEqualTo(id);
    }

    @Test
    void shouldReplayAnExcerptFromItsFirstRowAtItsOwnRate() throws IOException {
        TraceFile excerpt =
                parse("0,64,64\n0.01,64,64\n0.01,64,64\n36000,9000,64\n").excerpt(Long.MAX_VALUE, 2);
        try (OutputStream records = Files.newOutputStream(directory.resolve("records"))) {
            assertThat(excerpt.convertTo(records)).isTrue();
        }
        ReplayTrace trace = ReplayTrace.map(directory.resolve("records"), excerpt.workloadParam());

        assertThat(trace.statistics().ratePerSecond()).isEqualTo(150);
        assertThat(trace.bounds().maxBytes()).isEqualTo(64);
        assertThat(trace.offsetNs(0, 150)).isZero();
        assertThat(trace.offsetNs(3, 150)).isCloseTo(20 * MS, within(2L));
        assertThat(trace.replayedFraction(30)).isEqualTo(0.75);
    }

    @ParameterizedTest
    @CsvSource({"'0,0.00002,0.00004,60', 3", "'0,100,100.01', 1"})
    void shouldKeepTheSilenceAtTheEndOfAnExcerpt(String times, int rows) throws IOException {
        TraceFile excerpt = parse(times.replace(",", ",64,64\n") + ",64,64\n").excerpt(30_000 * MS, Long.MAX_VALUE);
        try (OutputStream records = Files.newOutputStream(directory.resolve("records"))) {
            assertThat(excerpt.convertTo(records)).isTrue();
        }
        ReplayTrace trace = ReplayTrace.map(directory.resolve("records"), excerpt.workloadParam());

        assertThat(excerpt.statistics().ratePerSecond()).isEqualTo(rows / 30.0);
        assertThat(trace.countWithin(29_999 * MS, rows / 30.0)).isEqualTo(rows);
        assertThat(trace.offsetNs(rows - 1, rows / 30.0)).isCloseTo((rows - 1) * 20_000L, within(2L));
        assertThat(trace.offsetNs(rows, rows / 30.0)).isCloseTo(30_000 * MS, within(2L));
    }
}

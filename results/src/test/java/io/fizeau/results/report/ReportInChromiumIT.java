package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.Comparisons;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the reports in a real browser. Skipped if Chromium is not installed. */
@Timeout(300)
@Tag("release")
class ReportInChromiumIT {
    private static final String FIRST_PLOT = "fizeau.plots.find(plot => plot.chart.x.scale === 'percentile')";
    private static final String CLIPPED_LABELS = "[...document.querySelectorAll('.horizontal text')].filter(text =>"
            + " text.getBoundingClientRect().right > text.closest('svg').getBoundingClientRect().right).map(text => text.textContent)";

    @TempDir
    private static Path temp = Path.of("");

    private static List<Chromium> browser = List.of();
    private static Path page = Path.of("");
    private static Path comparison = Path.of("");

    private Chromium chromium = browser.isEmpty() ? null : browser.get(0);

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Chromium.findExecutable().isPresent(), "needs chromium, chromium-browser or google-chrome on the PATH");
        final Run run = ReportFixture.fullRun(temp.resolve("run"), 1);
        final Run other = ReportFixture.fullRun(temp.resolve("other"), 2);
        page = Files.writeString(
                temp.resolve("report.html"),
                RunReport.of(RunEvaluation.of(run), "test").html());
        comparison = Files.writeString(
                temp.resolve("comparison.html"),
                ComparisonReport.of(Comparisons.of(RunChecks.DEFAULT, run, other), "test")
                        .html());
        browser = List.of(Chromium.start(Chromium.findExecutable().orElseThrow(), temp.resolve("profile")));
    }

    @AfterAll
    static void stop() {
        browser.forEach(Chromium::close);
    }

    @BeforeEach
    void open() throws Exception {
        setViewport(1200, 900);
        chromium.call("Emulation.setEmulatedMedia", Map.of("media", "", "features", List.of()));
        chromium.open(page);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDrawEveryChartWithoutAnErrorOrARequest(final boolean isComparison) throws Exception {
        final int before = chromium.events("Network.requestWillBeSent").size();
        final Path opened = isComparison ? comparison : page;
        chromium.open(opened);

        assertThat(chromium.eval("document.querySelectorAll('figure').length").asInt())
                .isPositive();
        assertThat(chromium.eval(
                                "[...document.querySelectorAll('figure[data-chart]')].every(f => { const c = f.querySelector('canvas');"
                                        + " return c && c.width > 0 && new Uint32Array(c.getContext('2d').getImageData(0, 0, c.width,"
                                        + " c.height).data.buffer).some(v => v !== 0); })")
                        .asBoolean())
                .isTrue();
        assertThat(chromium.events("Network.requestWillBeSent").stream()
                        .skip(before)
                        .map(event ->
                                event.path("params").path("request").path("url").asString()))
                .containsOnly(opened.toUri().toString());
        assertThat(chromium.events("Runtime.exceptionThrown")).isEmpty();
        assertThat(chromium.events("Runtime.consoleAPICalled")).isEmpty();
        assertThat(chromium.events("Log.entryAdded")).isEmpty();
        assertThat(chromium.eval("document.querySelectorAll('img').length").asInt())
                .isZero();
        assertThat(chromium.eval("document.title").asString()).isNotEqualTo("broken");
    }

    /** Also writes the top of each page to target/screenshots, for a look after a change of the report. */
    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldShowTheResultOnTheFirstScreenOfEveryReferenceRun(final Path run) throws Exception {
        final String name = run.getParent().getFileName() + "-"
                + run.getFileName().toString().replace(".zip", "");
        chromium.open(Files.writeString(
                temp.resolve(name + ".html"),
                RunReport.of(RunEvaluation.of(RunReader.read(run)), "test").html()));

        assertThat(chromium.eval("document.querySelector('#results td, canvas').getBoundingClientRect().top")
                        .asDouble())
                .isBetween(1.0, 800.0);
        assertThat(chromium.eval(CLIPPED_LABELS)).isEmpty();
        assertThat(chromium.events("Runtime.exceptionThrown")).isEmpty();
        Files.write(
                Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".png"),
                Base64.getDecoder()
                        .decode(chromium.call("Page.captureScreenshot", Map.of())
                                .path("data")
                                .asString()));

        setViewport(390, 800);
        assertThat(chromium.eval(CLIPPED_LABELS)).isEmpty();
        assertThat(chromium.eval(
                        "[...document.querySelectorAll(':is(.good, .bad, .unclear) td:last-child, .horizontal text')]"
                                + ".filter(e => e.getBoundingClientRect().right > 390).map(e => e.textContent)"))
                .as("verdicts beyond the screen")
                .isEmpty();
    }

    @Test
    void shouldShowEveryColourInDarkMode() throws Exception {
        chromium.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
        chromium.open(page);

        final String palette =
                "[...Object.values(" + PageTemplate.resource("colours.json") + ").flat(), '" + Palette.NEUTRAL + "']";
        final JsonNode colours = chromium.eval("[..." + palette + ".map(hex => fizeau.contrastColour(hex)),"
                + " ...[...document.querySelectorAll('.horizontal [stroke^=\"#\"]')].map(e => getComputedStyle(e).stroke),"
                + " ...[...document.querySelectorAll('.keys i')].map(e => getComputedStyle(e).backgroundColor)]");
        final double panel =
                luminance(chromium.eval("getComputedStyle(document.querySelector('figure')).backgroundColor"));
        // WCAG 2.1, success criterion 1.4.11.
        assertThat(colours)
                .hasSizeGreaterThan(chromium.eval(palette).size())
                .allSatisfy(colour ->
                        assertThat((luminance(colour) + 0.05) / (panel + 0.05)).isGreaterThan(3));
    }

    private static double luminance(final JsonNode rgb) {
        final double[] linear = Stream.of(rgb.asString().split("\\D+", -1))
                .skip(1)
                .limit(3)
                .mapToDouble(channel -> Math.pow((Integer.parseInt(channel) / 255.0 + 0.055) / 1.055, 2.4))
                .toArray();
        return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2];
    }

    @Test
    void shouldDrawTheChosenMetricOfAJmhFile() throws Exception {
        final Run run = ScoreChartsTest.read(
                temp,
                ScoreChartsTest.entry("A.a", "avgt", "us/op", 1, "size", "1"),
                ScoreChartsTest.entry("A.a", "avgt", "us/op", 2, "size", "2"));
        chromium.open(Files.writeString(
                temp.resolve("jmh.html"),
                RunReport.of(RunEvaluation.of(run), "test").html()));
        final String visible =
                "fizeau.plots.filter(plot => plot.u.root.offsetWidth > 0).map(plot => plot.chart.y.label)";
        assertThat(chromium.eval(visible)).extracting(JsonNode::asString).containsExactly("time per operation");

        chromium.eval(
                "(select => { select.selectedIndex = 1; select.dispatchEvent(new Event('change', {bubbles: true})); })"
                        + "(document.querySelector('select'))");

        assertThat(chromium.eval(visible)).extracting(JsonNode::asString).containsExactly("allocation");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "INTERVALS")
    void shouldDrawEveryKindOfSeries(final SeriesKind kind) throws Exception {
        final PageBuilder builder = new PageBuilder();
        builder.chart(HorizontalSvgTest.chart(
                new ChartSeries("", "#D55E00", kind, List.of(ChartPoint.at(0, 1), ChartPoint.at(1, 2))),
                new ChartSeries("other", "#0072B2", SeriesKind.POINTS, List.of(ChartPoint.at(0, 3)))));
        chromium.open(Files.writeString(temp.resolve("kind.html"), PageTemplate.page("", "test", builder)));

        chromium.await("(c => new Uint32Array(c.getContext('2d').getImageData(0, 0, c.width, c.height).data.buffer)"
                + ".some(v => (v & 0xff) > 200 && (v >> 16 & 0xff) < 10))(document.querySelector('canvas'))");
        assertThat(chromium.eval("[...document.querySelectorAll('.legend button')].map(b => b.textContent)"))
                .extracting(JsonNode::asString)
                .containsExactly("other");
    }

    @Test
    void shouldShowASquareForEachFork() throws Exception {
        final JsonNode squares = chromium.eval("[...document.querySelectorAll('.rounds i')].map(square =>"
                + " [parseInt(square.title), square.getBoundingClientRect().width, square.style.background])");

        final List<Integer> indexes = new ArrayList<>();
        for (final JsonNode square : squares) {
            indexes.add(square.get(0).asInt(-1));
            assertThat(square.get(1).doubleValue()).isPositive();
            assertThat(square.get(2).asString()).startsWith("rgb(");
        }
        assertThat(indexes)
                .containsExactlyInAnyOrderElementsOf(RunReader.read(temp.resolve("run")).manifest().forks().stream()
                        .map(ForkEntry::index)
                        .toList());
    }

    @Test
    void shouldToggleSeriesAndBandOnLegendClick() throws Exception {
        final String shown = FIRST_PLOT + ".u.series.slice(..." + FIRST_PLOT + ".own[1]).map(s => s.show)";
        final JsonNode button = chromium.eval(
                "(() => { const b = document.querySelector('#percentiles figure')"
                        + ".querySelectorAll('.legend button')[1]; b.scrollIntoView({block: 'center'});"
                        + " const r = b.getBoundingClientRect(); return [r.x + r.width / 2, r.y + r.height / 2, b.textContent]; })()");
        assertThat(button.get(2).asString()).startsWith("aeron-udp");
        assertThat(chromium.eval(shown)).isNotEmpty().allMatch(JsonNode::asBoolean);

        click(button.get(0).asDouble(), button.get(1).asDouble());
        assertThat(chromium.eval(shown)).isNotEmpty().noneMatch(JsonNode::asBoolean);
        assertThat(chromium.eval(FIRST_PLOT + ".u.series.slice(..." + FIRST_PLOT + ".own[0]).map(s => s.show)"))
                .isNotEmpty()
                .allMatch(JsonNode::asBoolean);

        click(button.get(0).asDouble(), button.get(1).asDouble());
        assertThat(chromium.eval(shown)).isNotEmpty().allMatch(JsonNode::asBoolean);
    }

    @Test
    void shouldShowValuesOnHoverAndArrowKeys() throws Exception {
        final JsonNode spot = chromium.eval("(() => { const p = document.querySelector('#percentiles .plot');"
                + " p.scrollIntoView({block: 'center'}); const r = p.querySelector('.u-over').getBoundingClientRect();"
                + " return [r.x + " + FIRST_PLOT + ".u.valToPos(2, 'x'), r.y + r.height / 2]; })()");
        mouse("mouseMoved", spot.get(0).asDouble(), spot.get(1).asDouble());

        chromium.await("document.querySelector('#percentiles .legend .at').textContent === 'percentile 99 %'");
        assertThat(chromium.eval("document.querySelector('#percentiles .legend output').textContent")
                        .asString())
                .matches("[\\d.]+ us \\([\\d.]+ us - [\\d.]+ us\\), 1200 beyond");

        chromium.eval("document.querySelector('#percentiles .plot').focus()");
        chromium.call(
                "Input.dispatchKeyEvent",
                Map.of("type", "rawKeyDown", "key", "ArrowRight", "code", "ArrowRight", "windowsVirtualKeyCode", 39));
        chromium.await("document.querySelector('#percentiles .legend .at').textContent === 'percentile 99.5 %'");
    }

    @Test
    void shouldShowChartDataAsTable() throws Exception {
        chromium.eval("document.querySelector('#percentiles figure details').open = true");
        chromium.await("document.querySelector('#percentiles figure details table')");

        final JsonNode rows = chromium.eval("[...document.querySelector('#percentiles figure details table').rows]"
                + ".map(row => [...row.cells].map(cell => cell.textContent))");
        assertThat(rows.get(0)).extracting(JsonNode::asString).containsExactly("percentile", "tcp-nio", "aeron-udp");
        assertThat(rows).anySatisfy(row -> {
            assertThat(row.get(0).asString()).isEqualTo("99 %");
            assertThat(row.get(1).asString()).matches("[\\d.]+ us \\([\\d.]+ us - [\\d.]+ us\\), 1200 beyond");
        });
    }

    @Test
    void shouldSpacePercentilesByDecade() throws Exception {
        final JsonNode ticks = chromium.eval("(() => { const u = " + FIRST_PLOT + ".u; const at = u.axes[0]._splits;"
                + " return at.map((v, i) => [u.axes[0]._values[i], u.valToPos(v, 'x')]); })()");

        // The largest of a row's 120,000 samples lies just beyond the last tick.
        assertThat(ticks)
                .extracting(tick -> tick.get(0).asString())
                .containsExactly("0 %", "50 %", "90 %", "99 %", "99.9 %", "99.99 %", "99.999 %");
        final double decade =
                ticks.get(3).get(1).asDouble() - ticks.get(2).get(1).asDouble();
        assertThat(decade).isPositive();
        assertThat(ticks.get(4).get(1).asDouble() - ticks.get(3).get(1).asDouble())
                .isCloseTo(decade, within(1.0));
        assertThat(ticks.get(2).get(1).asDouble() - ticks.get(0).get(1).asDouble())
                .isCloseTo(decade, within(1.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFitAPhoneWithoutScrollingSideways(final boolean isComparison) throws Exception {
        setViewport(360, 740);
        chromium.open(isComparison ? comparison : page);

        assertThat(chromium.eval("document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(360);
        chromium.eval("document.querySelectorAll('details').forEach(d => { d.open = true; })");
        assertThat(chromium.eval("document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(360);
        assertThat(chromium.eval(FIRST_PLOT + ".u.width").asInt()).isBetween(250, 360);
    }

    @Test
    void shouldFollowSystemDarkMode() throws Exception {
        final String background = "getComputedStyle(document.documentElement).backgroundColor";
        assertThat(chromium.eval(background).asString()).isEqualTo("rgb(255, 255, 255)");

        chromium.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));

        assertThat(chromium.eval(background).asString()).isEqualTo("rgb(22, 24, 27)");
    }

    @Test
    void shouldPrintOnWhiteWithChartsThatFitThePaper() throws Exception {
        chromium.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
        final byte[] pdf = Base64.getDecoder()
                .decode(chromium.call("Page.printToPDF", Map.of("printBackground", true))
                        .path("data")
                        .asString());

        assertThat(new String(pdf, 0, 5, StandardCharsets.US_ASCII)).isEqualTo("%PDF-");
        chromium.eval("dispatchEvent(new Event('beforeprint'))");
        assertThat(chromium.eval(FIRST_PLOT + ".u.width").asInt()).isLessThanOrEqualTo(680);
        chromium.eval("dispatchEvent(new Event('afterprint'))");
        assertThat(chromium.eval(FIRST_PLOT + ".u.width").asInt()).isGreaterThan(680);
        chromium.call(
                "Emulation.setEmulatedMedia",
                Map.of("media", "print", "features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
        assertThat(chromium.eval("getComputedStyle(document.documentElement).backgroundColor")
                        .asString())
                .isEqualTo("rgb(255, 255, 255)");
    }

    private void setViewport(final int width, final int height) throws Exception {
        chromium.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    private void click(final double x, final double y) throws Exception {
        mouse("mousePressed", x, y);
        mouse("mouseReleased", x, y);
    }

    private void mouse(final String type, final double x, final double y) throws Exception {
        chromium.call(
                "Input.dispatchMouseEvent",
                Map.of(
                        "type",
                        type,
                        "x",
                        x,
                        "y",
                        y,
                        "button",
                        type.equals("mouseMoved") ? "none" : "left",
                        "clickCount",
                        1));
    }
}

package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.RunReader;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Zooms, saves and reads the reports of stored runs in a real browser. Skipped if Chromium is not installed. */
@Timeout(300)
@Tag("release")
class ReportToolsInChromiumIT {
    @TempDir
    private static Path temp = Path.of("");

    private static List<Chromium> browser = List.of();

    private final Chromium chromium = browser.get(0);

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Chromium.findExecutable().isPresent(), "needs chromium, chromium-browser or google-chrome on the PATH");
        browser = List.of(Chromium.start(Chromium.findExecutable().orElseThrow(), temp.resolve("profile")));
    }

    @AfterAll
    static void stop() {
        browser.forEach(Chromium::close);
    }

    @AfterEach
    void checkErrors() {
        assertThat(chromium.events("Runtime.exceptionThrown")).isEmpty();
        assertThat(chromium.events("Log.entryAdded")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1280, 390})
    void shouldZoomIntoTheDraggedRangeAndBack(final int width) throws Exception {
        open(Path.of("reference/failover.zip"), width, "light");
        final JsonNode box = chromium.eval(
                "window.u = fizeau.plots[0].u; u.root.scrollIntoView({block: 'center'});"
                        + " window.reset = u.root.closest('figure').querySelector('.reset'); u.over.getBoundingClientRect().toJSON()");
        final JsonNode whole = chromium.eval("[u.scales.x.min, u.scales.x.max]");
        final double span = whole.get(1).asDouble() - whole.get(0).asDouble();
        assertThat(chromium.eval("reset.offsetWidth").asInt()).isZero();

        drag(box, width < 500);

        chromium.await("reset.offsetWidth > 0");
        assertThat(chromium.eval("u.scales.x.min").asDouble())
                .isCloseTo(whole.get(0).asDouble() + 0.2 * span, within(span / 100));
        assertThat(chromium.eval("u.scales.x.max").asDouble())
                .isCloseTo(whole.get(0).asDouble() + 0.5 * span, within(span / 100));
        assertThat(chromium.eval("u.axes[0]._values").size()).isPositive();

        chromium.eval("reset.click()");

        chromium.await("reset.offsetWidth === 0");
        assertThat(chromium.eval("[u.scales.x.min, u.scales.x.max]")).isEqualTo(whole);
    }

    @ParameterizedTest
    @CsvSource({"tail, 1280", "tail, 390", "sweep, 390", "changing-link, 390", "recovery, 1280", "sizes, 390"})
    void shouldZoomByKeyboardWithRoundAndDistinctTicks(final String run, final int width) throws Exception {
        open(Path.of("reference", run + ".zip"), width, "light");
        final int count = Math.min(4, chromium.eval("fizeau.plots.length").asInt());
        for (int i = 0; i < count; i++) {
            focus("fizeau.plots[" + i + ']');
            final JsonNode whole = chromium.eval("[u.scales.x.min, u.scales.x.max]");
            for (int zooms = 1; zooms <= 10; zooms++) {
                press("+");

                assertThat(chromium.eval("u.scales.x.max - u.scales.x.min").asDouble() * (1 << zooms))
                        .isCloseTo(whole.get(1).asDouble() - whole.get(0).asDouble(), withinPercentage(0.1));
                if (chromium.eval("!plot.chart.names").asBoolean()) {
                    assertThat(chromium.eval("u.axes.map(axis => axis._values)"))
                            .allSatisfy(labels -> assertThat(labels)
                                    .hasSizeGreaterThan(1)
                                    .doesNotHaveDuplicates()
                                    .noneMatch(label -> label.asString().matches(".*\\.\\d{9}.*")));
                }
            }
            press("-");
            press("0");
            assertThat(chromium.eval("[u.scales.x.min, u.scales.x.max]")).isEqualTo(whole);
        }
    }

    @Test
    void shouldReadEveryValueByKeyboardAfterAZoom() throws Exception {
        open(Path.of("reference/failover.zip"), 1280, "light");
        focus("fizeau.plots[0]");
        drag(chromium.eval("u.over.getBoundingClientRect().toJSON()"), true);
        chromium.await("figure.querySelector('.reset').offsetWidth > 0");
        final int first =
                chromium.eval("u.data[0].findIndex(x => x >= u.scales.x.min)").asInt();

        for (int i = first; i < chromium.eval("u.data[0].length").asInt(); i++) {
            press("ArrowRight");

            assertThat(chromium.eval("u.cursor.idx").asInt(-1)).isEqualTo(i);
            assertThat(chromium.eval("u.cursor.left / u.over.clientWidth").asDouble())
                    .isBetween(0.0, 1.0);
            assertThat(chromium.eval("figure.querySelector('output').textContent")
                            .asString())
                    .contains("%");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".legend button:last-child", "summary"})
    void shouldActOnTheFirstTapAfterAValueWasRead(final String control) throws Exception {
        open(Path.of("reference/tail.zip"), 390, "light");
        chromium.eval("window.figure = document.querySelector('#percentiles figure'); figure.scrollIntoView();"
                + " figure.querySelector('" + control
                + "').addEventListener('click', () => { window.isTapped = true; });"
                + " addEventListener('click', () => { window.taps = (window.taps ?? 0) + 1; }, true)");

        tap(".u-over");
        chromium.await("figure.querySelector('output').textContent");
        tap(control);

        chromium.await("window.taps === 2");
        assertThat(chromium.eval("window.isTapped === true").asBoolean()).isTrue();
    }

    @Test
    void shouldZoomTheGoodputAndTheQueueTogetherAndShowUnits() throws Exception {
        open(Path.of("reference/changing-link.zip"), 1280, "light");
        chromium.eval("void (window.panels = fizeau.plots.filter(plot => plot.chart.name === 'capacity'))");
        focus("panels[0]");
        final double whole = chromium.eval("u.scales.x.max").asDouble();

        press("ArrowRight");
        press("+");

        assertThat(chromium.eval("panels.map(plot => plot.u.scales.x.max)"))
                .hasSize(2)
                .allMatch(max -> max.asDouble() < whole);
        assertThat(chromium.eval("[...figure.querySelectorAll('output')].map(output => output.textContent)"))
                .allMatch(value -> value.asString().endsWith(" Mbit/s"));
        assertThat(chromium.eval("plot.chart.lines[0].kind").asString()).isEqualTo("area");
    }

    private void focus(final String plot) throws Exception {
        chromium.eval("window.plot = " + plot + "; window.u = plot.u; window.figure = u.root.closest('figure');"
                + " figure.closest('details')?.setAttribute('open', ''); figure.querySelector('.plot').focus()");
    }

    private void press(final String key) throws Exception {
        chromium.call("Input.dispatchKeyEvent", Map.of("type", "rawKeyDown", "key", key));
    }

    /** Taps the middle of an element of the figure. */
    private void tap(final String selector) throws Exception {
        final JsonNode point = chromium.eval("(box => ({x: box.x + box.width / 2, y: box.y + box.height / 2}))"
                + "(figure.querySelector('" + selector + "').getBoundingClientRect())");
        chromium.call("Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(point)));
        chromium.call("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
    }

    /** Drags from 20% to 50% of a box. */
    private void drag(final JsonNode box, final boolean isTouch) throws Exception {
        final List<String> types = isTouch
                ? List.of("touchStart", "touchMove", "touchMove", "touchEnd")
                : List.of("mousePressed", "mouseMoved", "mouseMoved", "mouseReleased");
        for (int i = 0; i < types.size(); i++) {
            final double x = box.path("x").asDouble() + box.path("width").asDouble() * (0.2 + 0.15 * Math.min(i, 2));
            final double y = box.path("y").asDouble() + 50;
            chromium.call(
                    isTouch ? "Input.dispatchTouchEvent" : "Input.dispatchMouseEvent",
                    isTouch
                            ? Map.of("type", types.get(i), "touchPoints", List.of(Map.of("x", x, "y", y)))
                            : Map.of("type", types.get(i), "x", x, "y", y, "button", "left", "clickCount", 1));
        }
    }

    /** Also writes each image to target/screenshots. */
    @ParameterizedTest
    @CsvSource({"#percentiles, 1280, light", "#percentiles, 390, dark", "#ratios, 1280, dark", "#ratios, 390, light"})
    void shouldSaveAChartOnWhiteWithItsTitle(final String section, final int width, final String scheme)
            throws Exception {
        open(Path.of("reference/tail.zip"), width, scheme);
        final int plotWidth = chromium.eval("fizeau.plots[0].u.width").asInt();

        final JsonNode link = chromium.eval("new Promise(done => { HTMLAnchorElement.prototype.click = function () {"
                + " done([this.download, this.href]); }; document.querySelector('" + section + " .save').click(); })");

        assertThat(link.get(0).asString()).startsWith("open-loop-1024-b").endsWith(".png");
        final byte[] png = Base64.getDecoder().decode(link.get(1).asString().replaceFirst(".*,", ""));
        Files.write(
                Files.createDirectories(Path.of("target/screenshots"))
                        .resolve("saved-" + section.substring(1) + width + ".png"),
                png);
        final BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        assertThat(image.getWidth()).isEqualTo(2560);
        assertThat(image.getRGB(0, 0)).isEqualTo(0xffffffff);
        assertThat(image.getRGB(0, 0, image.getWidth(), 100, null, 0, image.getWidth()))
                .as("the title")
                .contains(0xff000000);
        assertThat(IntStream.of(image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth()))
                        .filter(rgb -> Math.abs((rgb & 0xff) - (rgb >> 16 & 0xff)) > 100)
                        .count())
                .as("coloured pixels")
                .isGreaterThan(1000);
        chromium.await("fizeau.plots[0].u.width === " + plotWidth);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "changing-link", "tail"})
    void shouldSaveEachChartUnderItsOwnNameAndWithoutEnlargingIt(final String run) throws Exception {
        open(Path.of("reference", run + ".zip"), 1280, "light");

        final JsonNode saved = chromium.eval("""
                (async () => {
                  const [names, widths] = [[], []];
                  const context = CanvasRenderingContext2D.prototype;
                  const drawImage = context.drawImage;
                  context.drawImage = function (picture, ...box) {
                    if (picture instanceof HTMLCanvasElement) widths.push(picture.width);
                    drawImage.call(this, picture, ...box);
                  };
                  for (const button of document.querySelectorAll('.save:not(details *)')) {
                    names.push(await new Promise(done => {
                      HTMLAnchorElement.prototype.click = function () { done(this.download); };
                      button.click();
                    }));
                  }
                  return {names, widths};
                })()""");

        assertThat(saved.path("names")).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        assertThat(saved.path("names")).noneMatch(name -> name.asString().contains("how-do"));
        assertThat(saved.path("widths")).isNotEmpty().allMatch(width -> width.asInt() == 2 * 1216);
    }

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldCutNoCellOnAPhone(final Path run) throws Exception {
        open(run, 390, "light");
        chromium.eval("document.querySelectorAll('#results details').forEach(each => { each.open = true; })");

        chromium.await("[...document.querySelectorAll(':is(#results, #rates) :is(.wide, td)')]"
                + ".every(each => each.scrollWidth <= each.clientWidth + 1)");
    }

    @Test
    void shouldShowEveryLineOfAChangingLinkAtEachTime() throws Exception {
        open(Path.of("reference/changing-link.zip"), 1280, "light");
        chromium.eval("document.querySelector('#capacity details').open = true");
        chromium.await("document.querySelector('#capacity td')");

        assertThat(chromium.eval("[...document.querySelector('#capacity table').rows]"
                        + ".map(row => [...row.cells].filter(cell => cell.textContent).length)"))
                .hasSizeBetween(50, 101)
                .allMatch(count -> count.asInt() == 6);
    }

    @Test
    void shouldRoundPercentilesAndRatesAsTheTablesDo() throws Exception {
        open(Path.of("reference/sweep.zip"), 1280, "light");
        chromium.eval("document.querySelectorAll('figure details').forEach(each => { each.open = true; })");
        chromium.await("document.querySelector('#percentiles td')");

        assertThat(chromium.eval("document.body.innerText").asString())
                .contains("45.25k")
                .doesNotContain("45.2k", "45.3k")
                .doesNotContainPattern("99\\.9*[0-8]\\d{3,} %");
    }

    private void open(final Path run, final int width, final String scheme) throws Exception {
        chromium.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        chromium.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        chromium.open(Files.writeString(
                Files.createTempFile(temp, "report", ".html"),
                RunReport.of(RunEvaluation.of(RunReader.read(run)), "test").html()));
    }
}

package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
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

package io.fizeau.transports.arq.curve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.link.model.ArqEfficiency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the protocols against their analytical models, in seeded runs. */
@Tag("release")
final class CurvesTest {
    private static void assertNear(
            final Curve curve, final String model, final String measured, final double loss, final double tolerance) {
        final double expected = curve.at(model, loss);
        final double actual = curve.at(measured, loss);
        assertEquals(expected, actual, tolerance * expected, () -> curve.name() + " at a loss of " + loss);
    }

    private static void assertBelow(
            final Curve curve, final String model, final String measured, final double loss, final double factor) {
        final double expected = curve.at(model, loss);
        final double actual = curve.at(measured, loss);
        assertTrue(
                actual < factor * expected,
                () -> curve.name() + " at a loss of " + loss + ": " + actual + " against " + expected);
    }

    @Test
    void shouldMeasureStopAndWait() {
        final Curve curve = EfficiencyCurves.stopAndWait();
        for (final double p : EfficiencyCurves.LOSSES) {
            assertNear(curve, "with backoff", EfficiencyCurves.MEASURED, p, .02);
            assertNear(curve, "with ACK loss and backoff", "measured with ACK loss", p, .04);
        }
    }

    @Test
    void shouldMeasureGoBackN() {
        final Curve curve = EfficiencyCurves.goBackN();
        for (final double p : new double[] {.001, .002, .005, .01, .02, .05, .1}) {
            assertNear(curve, "m = 2+2a with backoff", EfficiencyCurves.MEASURED, p, .02);
        }
    }

    @Test
    void shouldRetransmitOneFrameMoreThanTextbook() {
        for (final int a : new int[] {1, 5, 10}) {
            final double frames = TextbookLink.framesPerLoss(new GoBackN(EfficiencyCurves.TIMEOUTS), 64, a);
            assertEquals(ArqEfficiency.timerRetransmissions(a), frames, 1e-9);
        }
    }

    @Test
    void shouldMeasureSelectiveRepeat() {
        final Curve curve = EfficiencyCurves.selective();
        for (final double p : EfficiencyCurves.LOSSES) {
            assertNear(curve, "1-p", "measured W = 128", p, .02);
            assertNear(curve, "ideal protocol W = 32", "measured W = 32", p, .15);
            assertEquals(
                    IdealSelectiveRepeat.efficiency(64, 32, p, 10 * TextbookLink.SEGMENTS),
                    curve.at("measured W = 64", p),
                    .05,
                    () -> "W = 64 at a loss of " + p);
        }
    }

    @Test
    void shouldMatchKnownEfficiencyOfIdealSelectiveRepeat() {
        assertEquals(.554, IdealSelectiveRepeat.efficiency(22, 21, .1, 200_000), .006);
        assertEquals(.9, IdealSelectiveRepeat.efficiency(84, 21, .1, 200_000), .006);
    }

    @Test
    void shouldMeasureNegativeAcknowledgement() {
        final Curve curve = EfficiencyCurves.nak();
        for (final double p : new double[] {.001, .01, .02, .05, .1}) {
            assertNear(curve, "1-p", "measured W = 256", p, .04);
        }
        for (final double p : EfficiencyCurves.LOSSES) {
            // The status that advances the send window may lag by a quarter of the window.
            final double ideal = IdealSelectiveRepeat.efficiency(64 * 3 / 4, 32, p, 10 * TextbookLink.SEGMENTS);
            final double measured = curve.at("measured W = 64", p);
            assertTrue(measured >= .95 * ideal, () -> measured + " at a loss of " + p + ", ideal " + ideal);
        }
    }

    @Test
    void shouldMeasureForwardErrorCorrection() {
        final Curve curve = EfficiencyCurves.fec();
        for (final double p : EfficiencyCurves.LOSSES) {
            assertNear(curve, "model m = 1", "measured m = 1", p, .03);
            assertNear(curve, "model m = 2", "measured m = 2", p, .03);
        }
    }

    @Test
    void shouldMeasureResidualLossAfterFec() {
        final Curve curve = RecoveryCurves.residual();
        for (final double p : new double[] {.02, .05, .1, .2}) {
            assertNear(curve, "model m = 1", "measured m = 1", p, .1);
        }
        assertNear(curve, "model m = 2", "measured m = 2", .1, .1);
        assertNear(curve, "model m = 2", "measured m = 2", .2, .1);
    }

    @Test
    void shouldMeasureRecovery() {
        final Curve curve = RecoveryCurves.latency();
        for (final double p : EfficiencyCurves.LOSSES) {
            // A fraction p of the retransmissions is lost too. Selective repeat then needs another RTT and three send
            // intervals; NAK needs a timeout with exponential backoff.
            final double selectiveMs = curve.at("SACK: 1.5 RTT + 3g", p) + p / (1 - p) * 21.5;
            assertEquals(selectiveMs, curve.at("measured selective", p), .02 * selectiveMs, "selective at " + p);
            final double nakMs = curve.at("NAK: 1.5 RTT + g", p) + p / (1 - 2 * p) * 21;
            assertEquals(nakMs, curve.at("measured nak", p), .03 * nakMs, "nak at " + p);
        }
        for (final double p : new double[] {.001, .002, .005, .01}) {
            assertNear(curve, "RTO + RTT/2", "measured go-back-n", p, .07);
        }
        assertBelow(curve, "SACK: 1.5 RTT + 3g", "measured fec m = 2", .05, .5);
    }

    @Test
    void shouldMeasureCongestionControl() {
        final Curve curve = ThroughputCurves.curve();
        for (final double p : new double[] {.005, .01, .02}) {
            assertNear(curve, "Mathis", "measured newreno", p, .25);
            assertNear(curve, "CUBIC RFC 9438", "measured cubic", p, .25);
        }
        for (final double p : new double[] {.05, .1, .2}) {
            assertNear(curve, "PFTK", "measured newreno", p, .15);
        }
    }

    @Test
    void shouldMeasureLostAcknowledgements() {
        final String csv = AdverseLinks.lostAcknowledgements();
        csv.lines().skip(1).forEach(line -> assertTrue(line.endsWith(",0.0 %,0.0 %,0.0 %"), line));
    }

    @Test
    void shouldMeasureAShortQueue() throws IOException {
        final String csv = AdverseLinks.shortQueue();
        final String page = Files.readString(Path.of("../docs/transports.md"));
        csv.lines()
                .map(line -> "| " + line.replace(",", " | ") + " |")
                .forEach(row -> assertTrue(page.contains(row), () -> "docs/transports.md lacks " + row));
        final String selective = csv.lines()
                .filter(line -> line.startsWith("selective"))
                .findFirst()
                .orElseThrow();
        assertTrue(Integer.parseInt(selective.replaceAll("selective,(\\d+) %.*", "$1")) >= 95, selective);
    }

    @Test
    void shouldMeasureSingleLosses() {
        final String csv = SingleLossTable.csv();
        csv.lines().skip(1).map(line -> line.split(",")).forEach(cells -> {
            final double formula = Double.parseDouble(cells[3]);
            final double measured = Double.parseDouble(cells[4]);
            final boolean isBound = cells[0].startsWith("fec");
            // The ACK delay may add 0.25 ms.
            assertTrue(
                    isBound ? measured <= formula : measured >= formula && measured <= formula + .25,
                    () -> String.join(" ", cells));
        });
    }
}

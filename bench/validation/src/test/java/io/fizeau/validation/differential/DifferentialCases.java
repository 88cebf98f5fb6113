package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.stats.RatioEstimate;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.StandardDeviation;
import org.apache.commons.statistics.distribution.TDistribution;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * The base class of the tests that compare one quantity with an independent reference. A case that passes is right, and one
 * that fails is wrong. An aborted case is refused if Fizeau reports no usable value, and undecided if noise could hide an error of 25%.
 *
 * <p>The environment variable {@code FIZEAU_SEED} repeats a draw. {@code FIZEAU_CASE} selects cases by their names, separated
 * by commas; it may also name numbers beyond the default cases. Its value {@code smoke} selects one drawn case, which
 * gets a {@link SecondChance}.
 */
@Tag("alone")
@Tag("differential")
abstract class DifferentialCases {
    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("FIZEAU_SEED", "" + new SplittableRandom().nextInt(1_000_000)));

    private static final String SELECTION = System.getenv().getOrDefault("FIZEAU_CASE", "");
    static final boolean IS_SMOKE = SELECTION.equals("smoke");

    private static final int REFERENCE_RUNS = 5;
    private static final double MAX_HIDDEN_ERROR = 0.25;

    /** Every transport streams more than twice this many messages per second on loopback. */
    private static final double LOW_MESSAGE_RATE = 50_000;

    @TempDir
    Path home;

    private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);

    /** Set during a case. The case goes on, because a later assertion can still find it wrong. */
    private boolean isUndecided;

    private enum Outcome {
        RIGHT,
        WRONG,
        REFUSED,
        UNDECIDED
    }

    /** Returns the cases that once gave wrong results, by name. */
    abstract Map<String, Executable> fixedCases();

    /** Draws and checks a case. Cases are numbered from 1, so that they can take transports in turn. */
    abstract void checkDrawn(SplittableRandom random, int number) throws Exception;

    int drawnCaseCount() {
        return 5;
    }

    int maxRefusedCount() {
        return 2;
    }

    /** Returns the names of the cases that this run checks, in order. */
    final List<String> selectedCases() {
        String selection = IS_SMOKE
                ? ""
                        + (1
                                + new SplittableRandom(SEED
                                                + getClass().getSimpleName().hashCode())
                                        .nextInt(drawnCaseCount()))
                : SELECTION;
        Stream<String> names = selection.isEmpty()
                ? Stream.concat(
                        fixedCases().keySet().stream().sorted(),
                        IntStream.rangeClosed(1, drawnCaseCount()).mapToObj(Integer::toString))
                : Stream.of(selection.split(",", -1));
        return names.toList();
    }

    /** Returns a new generator with the seed of a drawn case. */
    final SplittableRandom randomOf(String name) {
        return new SplittableRandom(
                new SplittableRandom(SEED).nextLong() + (getClass().getSimpleName() + name).hashCode());
    }

    @TestFactory
    Stream<DynamicTest> shouldAgreeWithTheReference() {
        Stream<DynamicTest> tests =
                selectedCases().stream().map(name -> DynamicTest.dynamicTest(name, () -> checkCase(name)));
        // Among the single cases of all tests, a shared host makes one miss in most nights.
        return IS_SMOKE ? SecondChance.of(tests, InstantSource.system(), ChronoUnit.DAYS.getDuration()) : tests;
    }

    @AfterEach
    final void printCounts() {
        System.out.printf("%n%s: %s%n", getClass().getSimpleName(), counts);
    }

    final void checkCase(String name) throws Throwable {
        isUndecided = false;
        System.out.printf("%n%s FIZEAU_SEED=%d FIZEAU_CASE=%s%n", getClass().getSimpleName(), SEED, name);
        try {
            if (name.matches("\\d+")) {
                checkDrawn(randomOf(name), Integer.parseInt(name));
            } else {
                assertThat(fixedCases()).containsKey(name);
                fixedCases().get(name).execute();
            }
        } catch (Undecided e) {
            System.out.println("  " + e.getMessage());
            count(Outcome.UNDECIDED);
            throw e;
        } catch (TestAbortedException e) {
            System.out.println("  " + e.getMessage());
            assertThat(count(Outcome.REFUSED))
                    .as("refused cases")
                    .isLessThanOrEqualTo(IS_SMOKE ? 1 : maxRefusedCount());
            throw e;
        } catch (AssertionError | Exception e) {
            System.out.println("  " + e.getMessage());
            count(Outcome.WRONG);
            throw e;
        }
        count(isUndecided ? Outcome.UNDECIDED : Outcome.RIGHT);
        if (isUndecided) {
            throw new Undecided("noise could hide an error");
        }
    }

    /** Prints the outcome of a case, and returns how many have had it. */
    private int count(Outcome outcome) {
        System.out.println("  " + outcome);
        return counts.merge(outcome, 1, Integer::sum);
    }

    /** Runs one round of a command line, in which {@code %s} stands for a value. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency
    final CommandResult fizeau(String format, Object... values) throws Exception {
        return CommandResult.of(home, format.formatted(values).replaceFirst(" ", " --rounds 1 "));
    }

    /** Returns whether a link needs at most half the message rate that a transport reaches on loopback. */
    final boolean isWithinReach(String transport, int messageBytes, DrawnLink link) throws Exception {
        double needed = link.mbit() * 1e6 / 8 / messageBytes;
        return needed < LOW_MESSAGE_RATE
                || needed
                        < fizeau("run --suites throughput --transports %s --sizes %s", transport, messageBytes)
                                        .value("throughput")
                                / 2;
    }

    static String oneOf(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    static double logUniform(SplittableRandom random, double min, double max) {
        return min * Math.pow(max / min, random.nextDouble());
    }

    static void assertBetween(double measured, double low, double high) {
        System.out.println("  measured " + text(measured) + ", expected " + text(low) + " to " + text(high));
        assertThat(measured).isBetween(low, high);
    }

    /**
     * Asserts that a value is near that of a reference run, or else within the 99% prediction interval of several.
     * In the second case, a wide interval leaves the case undecided.
     *
     * @param tolerance returns the allowed difference from a reference value.
     */
    final void assertNearOrWithinSpread(
            double measured, IntToDoubleFunction referenceRun, DoubleUnaryOperator tolerance) {
        double[] references = new double[REFERENCE_RUNS];
        references[0] = referenceRun.applyAsDouble(0);
        double centre = references[0];
        double allowed = tolerance.applyAsDouble(centre);
        if (Math.abs(measured - centre) > allowed) {
            for (int run = 1; run < REFERENCE_RUNS; run++) {
                references[run] = referenceRun.applyAsDouble(run);
            }
            System.out.println("  reference runs: "
                    + DoubleStream.of(references)
                            .mapToObj(DifferentialCases::text)
                            .toList());
            centre = DoubleStream.of(references).average().orElseThrow();
            double spread = TDistribution.of(REFERENCE_RUNS - 1).inverseCumulativeProbability(0.995)
                    * StandardDeviation.of(references).getAsDouble()
                    * Math.sqrt(1 + 1.0 / REFERENCE_RUNS);
            allowed = Math.max(tolerance.applyAsDouble(centre), spread);
            requirePrecision((measured - spread) / centre, (measured + spread) / centre);
        } else {
            requirePrecision(measured / centre, measured / centre);
        }
        assertBetween(measured, centre - allowed, centre + allowed);
    }

    /** Asserts that the confidence interval of a ratio to the reference overlaps 0.9 to 1.1. A wide one leaves the case undecided. */
    final void assertNearOne(RatioEstimate ratio) {
        requirePrecision(ratio.low(), ratio.high());
        assertThat(ratio.low()).isLessThanOrEqualTo(1.1);
        assertThat(ratio.high()).isGreaterThanOrEqualTo(0.9);
    }

    /** Asserts that a cost is at most so many times the reference's. An interval that straddles the limit leaves the case undecided. */
    final void assertAtMost(RatioEstimate cost, double limit) {
        isUndecided |= !(cost.high() <= limit);
        assertThat(cost.low())
                .as("the lower confidence limit of the cost, relative to the reference")
                .isLessThanOrEqualTo(limit);
    }

    /** Ends a case whose reference cannot give a value. */
    static final class Undecided extends TestAbortedException {
        private static final long serialVersionUID = 1;

        Undecided(String reason) {
            super("undecided: " + reason);
        }
    }

    private void requirePrecision(double lowRatio, double highRatio) {
        System.out.println("  ratio to the reference: " + text(lowRatio) + " to " + text(highRatio));
        isUndecided |= !(lowRatio > 1 - MAX_HIDDEN_ERROR && highRatio < 1 + MAX_HIDDEN_ERROR);
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}

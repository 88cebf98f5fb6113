package io.fizeau.results.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClaimCheckerTest {
    private static final String RATIO =
            "\"unit\": \"x\", \"benchmark\": \"RoundTripBenchmark.closed\", \"metric\": \"p50\","
                    + " \"params\": {\"transport\": \"mine\"},"
                    + " \"denominator\": {\"benchmark\": \"RoundTripBenchmark.closed\", \"params\": {\"transport\": \"tcp-nio\"}}";
    private static final String VALUE =
            "\"unit\": \"ns\", \"benchmark\": \"RoundTripBenchmark.closed\", \"metric\": \"p50\","
                    + " \"params\": {\"transport\": \"mine\"}";

    @TempDir
    private Path temp;

    private FakeWorkingTree tree;

    @BeforeEach
    void setUp() {
        tree = new FakeWorkingTree(temp);
        tree.write("docs/page.md", "It takes\nabout 8 us on this machine, a tenth more than tcp-nio.\n");
        tree.reference("quick", 8_000, 8_700, 8_800, 8_900);
    }

    @Test
    void shouldHoldWhenTheWholeIntervalIsWithinTheTolerance() {
        final ClaimResult result = check(VALUE + ", \"value\": 8500, \"tolerance\": 0.1");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.HOLDS);
        assertThat(result.estimate().orElseThrow().ratio()).isBetween(8_799.0, 8_801.0);
        assertThat(result.estimate().orElseThrow().pairs()).isEqualTo(3);
    }

    @Test
    void shouldBeInconclusiveIfForksHaveTooFewMessages() {
        final String p99 = VALUE.replace("p50", "p99");
        assertThat(check(p99 + ", \"atMost\": 30000").verdict()).isEqualTo(ClaimVerdict.HOLDS);
        final RunFolderBuilder run =
                new RunFolderBuilder(temp.resolve("results/reference/quick")).transport("mine", "spinning", "reliable");
        for (int round = 0; round < 3; round++) {
            run.closed(round, "mine", "32", "[[8800, " + (round == 0 ? 90 : 2000) + "]]");
        }
        run.write();
        final ClaimResult result = check(p99 + ", \"atMost\": 30000");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.INCONCLUSIVE);
        assertThat(result.explanation()).isEqualTo("p99 is uncertain in 1 forks: too few messages");
    }

    @Test
    void shouldBeBrokenWhenTheWholeIntervalIsOutside() {
        assertThat(check(VALUE + ", \"value\": 7000, \"tolerance\": 0.1").verdict())
                .isEqualTo(ClaimVerdict.BROKEN);
        assertThat(check(VALUE + ", \"atLeast\": 10000").verdict()).isEqualTo(ClaimVerdict.BROKEN);
    }

    @Test
    void shouldBeInconclusiveIfIntervalSpansBound() {
        final ClaimResult result = check(VALUE + ", \"atMost\": 8800");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.INCONCLUSIVE);
        assertThat(result.explanation()).contains("spans the bound");
    }

    @Test
    void shouldPairTheForksOfARatioByRound() {
        // A round that is slow on both sides does not change the ratio.
        final RunFolderBuilder run = new RunFolderBuilder(temp.resolve("results/reference/quick"))
                .transport("tcp-nio", "spinning", "reliable")
                .transport("mine", "spinning", "reliable");
        for (int round = 0; round < 3; round++) {
            final double slow = round == 1 ? 3 : 1;
            run.closed(round, "tcp-nio", 8_000 * slow).closed(round, "mine", 8_800 * slow);
        }
        run.write();
        assertThat(check(RATIO + ", \"value\": 1.1, \"tolerance\": 0.01").verdict())
                .isEqualTo(ClaimVerdict.HOLDS);
    }

    @Test
    void shouldDivideTimesThatComeInDifferentUnits() {
        final RunFolderBuilder run = new RunFolderBuilder(temp.resolve("results/reference/links"))
                .transport("tcp-nio", "spinning", "reliable");
        for (int round = 0; round < 3; round++) {
            run.overLink(
                    round,
                    "LossRecoveryBenchmark.closed",
                    Map.of("transport", "tcp-nio"),
                    Map.of("affected.estimated:p50", 205e6, "model:extra.rto", 202e6));
        }
        run.write();
        final String claim = "\"run\": \"links\", \"unit\": \"x\", \"benchmark\": \"LossRecoveryBenchmark.closed\","
                + " \"metric\": \"affected.estimated:p50\", \"denominator\": {\"benchmark\": \"LossRecoveryBenchmark.closed\","
                + " \"metric\": \"model:extra.rto\"}, \"value\": 1, \"tolerance\": 0.02";
        assertThat(check(claim).verdict()).isEqualTo(ClaimVerdict.HOLDS);
    }

    @Test
    void shouldNotHoldForInvalidMissingOrAmbiguousRow() {
        assertThat(check(VALUE.replace("mine", "gone") + ", \"atMost\": 9000").explanation())
                .contains("has 0 rows RoundTripBenchmark.closed {transport=gone}");
        assertThat(check(VALUE.replace("\"transport\": \"mine\"", "\"messageBytes\": \"32\"") + ", \"atMost\": 9000")
                        .explanation())
                .contains("has 2 rows");
        final RunFolderBuilder run =
                new RunFolderBuilder(temp.resolve("results/reference/quick")).transport("mine", "spinning", "reliable");
        run.closed(0, "mine", 8_800).closed(1, "mine", 8_800).tck(0, "FAILED", "shouldKeepOrder");
        run.write();
        final ClaimResult result = check(VALUE + ", \"atMost\": 9000");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.INCONCLUSIVE);
        assertThat(result.explanation()).startsWith("the row is INVALID: ");
    }

    @Test
    void shouldBeInconclusiveWithOneFork() {
        tree.reference("quick", 8_000, 8_800);
        final ClaimResult result = check(VALUE + ", \"atMost\": 9000");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.INCONCLUSIVE);
        assertThat(result.explanation()).isEqualTo("1 fork has a value: no confidence interval");
    }

    @Test
    void shouldRejectUnitMismatch() {
        assertThat(check(VALUE.replace("\"ns\"", "\"us\"") + ", \"atMost\": 9").explanation())
                .isEqualTo("the metric is in ns and the claim in us");
    }

    @Test
    void shouldBeBrokenIfQuoteIsMissing() {
        tree.write("docs/page.md", "It takes about 9 us on this machine.\n");
        final ClaimResult result = check(VALUE + ", \"atMost\": 9000");
        assertThat(result.verdict()).isEqualTo(ClaimVerdict.BROKEN);
        assertThat(result.explanation()).contains("the page does not contain the quote");
    }

    @Test
    void shouldListRecordedClaims() {
        assertThat(check("\"recorded\": \"needs a second host\"").verdict()).isEqualTo(ClaimVerdict.RECORDED);
    }

    @Test
    void shouldNameMalformedClaim() {
        tree.claims(
                "{\"id\": \"a\", \"doc\": \"docs/page.md\", \"quote\": \"8 us\", \"run\": \"quick\", " + VALUE + "}");
        assertThatThrownBy(this::claims)
                .hasMessageEndingWith(
                        "claims.json: claim a has neither a value with a tolerance nor atLeast or atMost");
        tree.claims("{\"id\": \"a\", \"doc\": \"docs/page.md\"}");
        assertThatThrownBy(this::claims).hasMessageEndingWith("claims.json: claim a has no text \"quote\"");
        tree.write("docs/claims.json", "{\"schema\": \"fizeau.claims/2\"}");
        assertThatThrownBy(this::claims).hasMessageContaining("has schema \"fizeau.claims/2\"");
        tree.write("docs/claims.json", "[{");
        assertThatThrownBy(this::claims).hasMessageContaining("claims.json: is not JSON");
    }

    @Test
    void shouldPrintBrokenClaimsAndSummaryLast() {
        tree.claims(claim("a", VALUE + ", \"atMost\": 7000") + "," + claim("b", VALUE + ", \"atMost\": 9500") + ","
                + claim("c", "\"recorded\": \"by hand\""));
        final StringWriter out = new StringWriter();
        final boolean passed = new ArtifactGenerator(
                        temp, new FakeCommandRunner(command -> new CommandExit(0, "")), new PrintWriter(out), () -> 0)
                .checkClaims();
        assertThat(passed).isFalse();
        assertThat(out.toString())
                .contains("HOLDS         b  at most 9.5 us  8.80 us (")
                .contains("BROKEN a, docs/page.md: \"about 8 us on this machine\"")
                .endsWith("1 HOLDS, 1 BROKEN, 0 INCONCLUSIVE, 1 recorded" + System.lineSeparator());
    }

    private ClaimResult check(final String fields) {
        tree.claims(claim("a", fields));
        return new ClaimChecker(temp).check(claims()).get(0);
    }

    private static String claim(final String id, final String fields) {
        return "{\"id\": \"" + id + "\", \"doc\": \"docs/page.md\", \"quote\": \"about 8 us on this machine\","
                + (fields.contains("\"run\"") ? "" : " \"run\": \"quick\",") + fields + "}";
    }

    private List<Claim> claims() {
        return Claim.read(temp.resolve("docs/claims.json"));
    }
}

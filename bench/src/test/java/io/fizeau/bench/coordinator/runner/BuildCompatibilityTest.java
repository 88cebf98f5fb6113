package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.source.ExternalBuild;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an incompatible build is detected before any measurement, and reported in one line. */
class BuildCompatibilityTest {
    private static final String CLOSED = "RoundTripBenchmark_closed_jmhTest S 6 closed S 10 ";

    @TempDir
    Path directory;

    @Test
    void shouldReadBuildInfoFromJar() throws IOException {
        ExternalBuild build = open(new FakeBuildJar());

        assertThat(build.buildInfo().version()).isEqualTo("0.0.9");
        assertThat(build.buildInfo().dependencies()).containsEntry("jmh", "1.37");
        assertThat(build.buildInfo().jarSha256()).isEqualTo(BuildInfo.sha256(build.jar()));
        assertThat(build.buildInfo().gitCommit()).isEqualTo("unavailable: not recorded in a jar");
    }

    @Test
    void shouldRejectBuildWithoutBenchmarkList() {
        assertRejected(() -> open(new FakeBuildJar().with("META-INF/BenchmarkList", "")), "is not a benchmarks jar");
        assertRejected(() -> open(new FakeBuildJar().with("META-INF/BenchmarkList", "JMH S 5")), "cannot be read");
    }

    @Test
    void shouldRejectBuildWithOtherJmhVersion() throws IOException {
        ExternalBuild build = open(
                new FakeBuildJar().with("io/fizeau/bench/runfolder/build.properties", "version=0.0.9\njmh=1.40\n"));

        assertRejected(() -> build.requireSameJmh(BuildInfo.read(directory)), "has JMH 1.40 and this build JMH 1.37");
    }

    @Test
    void shouldRejectBuildWithDifferentOrMissingBenchmark() {
        assertRejected(
                () -> deploy(new FakeBuildJar().replace(CLOSED + "SampleTime", CLOSED + "Throughput")),
                "declares RoundTripBenchmark.closed with another mode");
        assertRejected(
                () -> deploy(new FakeBuildJar().replace("S 6 closed", "S 6 opened")),
                "has no benchmark RoundTripBenchmark.closed: choose others with --suites");
    }

    @Test
    void shouldRejectBuildWithUnknownParameter() {
        assertRejected(
                () -> deploy(new FakeBuildJar().replace("9 clientCpu ", "9 clientXpu ")),
                "declares RoundTripBenchmark.closed with another mode, unit or parameter");
    }

    @Test
    void shouldReportErrorOutputOfIncompatibleBuild() {
        assertRejected(
                () -> deploy(new FakeBuildJar()), "is incompatible with this build (the transports query failed: ");
    }

    private ExternalBuild open(FakeBuildJar jar) throws IOException {
        return ExternalBuild.ofJar("other.jar", jar.write(directory.resolve("other.jar")));
    }

    private Deployment deploy(FakeBuildJar jar) throws IOException {
        ExternalBuild build = open(jar);
        return Deployment.ofOtherBuild(
                PlannedVariant.named("base").withBuild(build.name()),
                plan().rows(),
                new ForkLaunch("", List.of(), build.jar().toString(), "", build.benchmarks()));
    }

    private static SuitePlan plan() {
        return Plans.plan(Plans.SIX_ROUNDS, "roundtrip", Plans.settings("tcp-nio", "32", "", ""));
    }

    private static void assertRejected(ThrowingCallable action, String expectedFragment) {
        assertThatThrownBy(action)
                .isInstanceOf(TransportException.class)
                .message()
                .startsWith("--against other.jar ")
                .contains(expectedFragment)
                .hasLineCount(1);
    }
}

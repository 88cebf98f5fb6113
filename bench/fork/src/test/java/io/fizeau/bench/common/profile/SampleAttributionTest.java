package io.fizeau.bench.common.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleAttributionTest {
    @ParameterizedTest
    @CsvSource({
        "a/B$$Lambda$12/0x0000000800c03000, run, a.B$$Lambda.run_[j]",
        "a.B$$Lambda$7+0x00007f.1234, run, a.B$$Lambda.run_[j]",
        "a.B$$Lambda.0x00007f, run, a.B$$Lambda.run_[j]",
        "java.lang.invoke.LambdaForm$MH.0x0000000800c0, invoke, java.lang.invoke.LambdaForm$MH.invoke_[j]",
        "a.B, lambda$serve$3, a.B.lambda$serve_[j]",
        "a.Crc32, update0, a.Crc32.update0_[j]"
    })
    void shouldGiveGeneratedCodeTheSameNameInEveryProcess(String className, String method, String frame) {
        assertThat(FrameNames.ofJava(className, method)).isEqualTo(frame);
    }

    @Test
    void shouldRemoveTheDirectoryAndRandomNameOfAnExtractedLibrary() {
        assertThat(FrameNames.ofNative("/home/me/libzstd8273645123.so", false)).isEqualTo("libzstd.so");
    }

    @ParameterizedTest
    @CsvSource({
        "io.fizeau.bench.L.run_[j];x.C.poll_[j];read, true, true",
        "io.fizeau.bench.L.run_[j];x.C.poll_[j];read, false, false",
        "io.fizeau.bench.L.run_[j];x.C.send_[j], true, false",
        "x.Sender.doWork_[j];x.Publication.send_[j], true, true",
        "x.Sender.doWork_[j];x.Publication.send_[j];sendto;udp_sendmsg_[k], true, false",
        "x.L.run_[j];x.Ring.enter_[j];io_send_[k];tcp_sendmsg_[k], true, false",
        "x.L.run_[j];org.agrona.concurrent.YieldingIdleStrategy.idle_[j];sched_yield, false, true"
    })
    void shouldCountOnlyWaitingAsEmptyPolls(String stack, boolean wasWaiting, boolean isEmptyPoll) {
        assertThat(EmptyPollRule.isEmptyPoll(List.of(stack.split(";")), wasWaiting))
                .isEqualTo(isEmptyPoll);
    }

    @Test
    void shouldDivideEachThreadsCpuTimeAmongItsSamples() {
        List<StackSample> samples = List.of(
                new StackSample(1, 0, List.of("java"), false),
                new StackSample(1, 1, List.of("write"), true),
                new StackSample(2, 2, List.of("blocked"), true),
                new StackSample(0, 3, List.of("gc"), false));

        assertThat(CollapsedStacks.of(
                        samples, Map.of(1L, 900L, 2L, 0L, 3L, 30L), 1_000, sample -> sample.timeNs() == 0))
                .isEqualTo(Map.of(
                        "[empty polls];java",
                        300L,
                        "[work];write",
                        600L,
                        "[work];gc",
                        70L,
                        "[work];[threads without samples]",
                        30L));
    }
}

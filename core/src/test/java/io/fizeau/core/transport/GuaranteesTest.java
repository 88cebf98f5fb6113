package io.fizeau.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GuaranteesTest {
    private final Guarantees guarantees = Guarantees.connected(100, 5_000, Guarantee.CONNECTED, Guarantee.ORDERED);

    @Test
    void shouldReportDeclaredGuarantees() {
        assertThat(guarantees.has(Guarantee.ORDERED)).isTrue();
        assertThat(guarantees.has(Guarantee.RELIABLE)).isFalse();
        assertThat(Guarantees.of(1).all()).isEmpty();
    }

    @Test
    void shouldAddAndRemoveGuarantees() {
        assertThat(guarantees
                        .with(Guarantee.RELIABLE)
                        .without(Guarantee.ORDERED)
                        .all())
                .containsExactlyInAnyOrder(Guarantee.CONNECTED, Guarantee.RELIABLE);
        assertThat(guarantees.withMaxMessageBytes(96).maxMessageBytes()).isEqualTo(96);
        assertThat(guarantees.withMaxMessageBytes(96).livenessNs()).isEqualTo(5_000);
    }

    @Test
    void shouldRequireLivenessTimeoutExactlyWhenConnected() {
        assertThat(Guarantees.connected(1, 5, Guarantee.ORDERED).all())
                .containsExactlyInAnyOrder(Guarantee.ORDERED, Guarantee.CONNECTED);
        assertThatThrownBy(() -> new Guarantees(Set.of(Guarantee.ORDERED), 5, 1, IoModel.POLLED))
                .isInstanceOf(TransportException.class)
                .hasMessage("livenessNs=5 must be positive with the guarantee connected, and 0 without");
        assertThatThrownBy(() -> Guarantees.of(1, Guarantee.CONNECTED))
                .hasMessage("livenessNs=0 must be positive with the guarantee connected, and 0 without");
    }

    @Test
    void shouldRejectZeroMaxMessageLength() {
        assertThatThrownBy(() -> Guarantees.of(0))
                .isInstanceOf(TransportException.class)
                .hasMessage("maxMessageBytes=0 must be at least 1");
    }

    @Test
    void shouldLabelEachGuaranteeDifferently() {
        assertThat(Arrays.stream(Guarantee.values()).map(Guarantee::label))
                .doesNotHaveDuplicates()
                .allMatch(label -> label.matches("[a-z-]+"));
    }

    @Test
    void shouldPreferCallerDrivenModeForAuto() {
        final ThreadingSupport mixed = new ThreadingSupport(
                Set.of(ThreadingMode.INTERNAL), Set.of(ThreadingMode.CALLER, ThreadingMode.INTERNAL));

        assertThat(mixed.serverMode(ThreadingChoice.AUTO)).isEqualTo(ThreadingMode.INTERNAL);
        assertThat(mixed.clientMode(ThreadingChoice.AUTO)).isEqualTo(ThreadingMode.CALLER);
        assertThat(mixed.clientMode(ThreadingChoice.INTERNAL)).isEqualTo(ThreadingMode.INTERNAL);
    }

    @Test
    void shouldRejectUnsupportedThreadingMode() {
        final ThreadingSupport mixed =
                new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), Set.of(ThreadingMode.CALLER));

        assertThatThrownBy(() -> mixed.serverMode(ThreadingChoice.CALLER))
                .isInstanceOf(TransportException.class)
                .hasMessage(
                        "option threading=caller is not supported on the server side of this transport; supported: internal");
        assertThatThrownBy(() -> mixed.clientMode(ThreadingChoice.INTERNAL))
                .hasMessage(
                        "option threading=internal is not supported on the client side of this transport; supported: caller");
        assertThatThrownBy(() -> new ThreadingSupport(Set.of(), Set.of(ThreadingMode.INTERNAL)))
                .hasMessage("a transport must support at least one threading mode on each side");
    }

    @Test
    void shouldRequireReasonExactlyWhenUnavailable() {
        assertThat(Availability.available().isAvailable()).isTrue();
        assertThat(Availability.unavailable("no kernel").reason()).isEqualTo("no kernel");
        assertThatThrownBy(() -> Availability.unavailable(""))
                .isInstanceOf(TransportException.class)
                .hasMessage("reason must be empty if available, and non-empty if unavailable");
        assertThatThrownBy(() -> new Availability(true, "why")).isInstanceOf(TransportException.class);
    }
}

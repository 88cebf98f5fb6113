package io.fizeau.transports.link;

import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PathImpairment;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The counters and status of a link since its impairment was applied. Immutable.
 *
 * @param linkName the name of the link kind.
 * @param impairment the impairment in text form, including the seed.
 * @param toServer the counters from client to server.
 * @param toClient the counters from server to client.
 * @param unscheduledDrops the number of packets dropped by the emulator itself, not by the impairment; empty if unknown.
 * @param tcp the TCP route parameters, read back from the kernel.
 * @param error the link's error message, or empty.
 * @param details further notes by name.
 */
public record LinkReport(
        String linkName,
        String impairment,
        PathCounts toServer,
        PathCounts toClient,
        OptionalLong unscheduledDrops,
        String tcp,
        String error,
        Map<String, String> details) {
    /** The verdict of a link that applied its impairment correctly. */
    public static final String VERDICT_OK = "ok";

    /** The detail that says how the user can prevent unscheduled drops, if the link knows a way. */
    public static final String DROP_REMEDY = "dropRemedy";

    /** The detail that counts the packets that a full socket receive buffer dropped behind the link. */
    public static final String RECEIVER_OVERRUNS = "receiverOverruns";

    /** The detail with the {@link TransferCounts} of a relay's reads. Late bytes waited too long in the kernel's queue. */
    public static final String READS = "reads";

    /** The detail with the {@link TransferCounts} of a relay's releases. Late bytes met a relay that was busy or woke up late. */
    public static final String RELEASES = "releases";

    /** The most that the emulator may add to a delay or a transfer time, as a fraction of it. */
    public static final double DELAY_TOLERANCE = 0.10;

    /** Copies the details. */
    public LinkReport {
        details = Map.copyOf(details);
    }

    /** Returns {@link #VERDICT_OK} if measurements over the link are valid, and otherwise a one-line reason. */
    public String verdict() {
        return validate().detail();
    }

    /**
     * The value of the note {@code link.status}, which tools use to decide whether a result is valid. The note
     * {@code link.verdict} is the human-readable explanation.
     */
    private enum LinkStatus {
        OK,
        FAILED,
        BYPASSED,
        UNSCHEDULED_LOSS,
        DELAY_INACCURATE
    }

    private record LinkValidity(LinkStatus status, String detail) {}

    private LinkValidity validate() {
        if (!error.isEmpty()) {
            return new LinkValidity(LinkStatus.FAILED, error);
        }
        if (toServer.seen() + toClient.seen() == 0 && !impairment.equals(Impairment.NONE.text())) {
            return new LinkValidity(
                    LinkStatus.BYPASSED, "no packet crossed the link: the measured traffic bypassed it");
        }
        final long unscheduledLosses =
                unscheduledDrops.orElse(0) + toServer.lostByOverflow() + toClient.lostByOverflow();
        if (unscheduledLosses > 0) {
            return new LinkValidity(
                    LinkStatus.UNSCHEDULED_LOSS,
                    unscheduledLosses + " packets were lost outside the schedule: the link could not keep up"
                            + (details.containsKey(DROP_REMEDY) ? "; " + details.get(DROP_REMEDY) : ""));
        }
        final Impairment configuredImpairment = Impairment.parse(impairment);
        return delayError("to the server", configuredImpairment.toServer(), toServer)
                .or(() -> delayError("to the client", configuredImpairment.toClient(), toClient))
                .map(detail -> new LinkValidity(LinkStatus.DELAY_INACCURATE, detail))
                .orElse(new LinkValidity(LinkStatus.OK, VERDICT_OK));
    }

    /** Returns the report as notes: {@code link}, {@code link.status}, {@code link.verdict} and the counters. */
    public Map<String, String> notes() {
        final Map<String, String> notes = new LinkedHashMap<>();
        notes.put("link", linkName);
        notes.put("link.status", validate().status().name());
        notes.put("link.verdict", verdict());
        notes.put("impairment", impairment);
        notes.put("link.tcp", tcp);
        unscheduledDrops.ifPresent(count -> notes.put("link.unscheduled", Long.toString(count)));
        toServer.toMap().forEach((name, count) -> notes.put("link.toServer." + name, Long.toString(count)));
        toClient.toMap().forEach((name, count) -> notes.put("link.toClient." + name, Long.toString(count)));
        details.forEach((name, text) -> notes.put("link." + name, text));
        return notes;
    }

    /**
     * Checks the delay accuracy. A rate limit without a delay is not checked, because a packet's serialization time is
     * shorter than a thread wake-up.
     */
    private static Optional<String> delayError(
            final String direction, final PathImpairment configuredImpairment, final PathCounts counts) {
        if (counts.delayed() == 0 || configuredImpairment.delayNs() == 0) {
            return Optional.empty();
        }
        final double meanDelayErrorNs = (double) counts.delayErrorNs() / counts.delivered();
        if (Math.abs(meanDelayErrorNs) <= DELAY_TOLERANCE * configuredImpairment.delayNs()) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "the delay %s is off by %.0f %%: mean error %.3f ms, configured delay %.3f ms",
                direction,
                100 * meanDelayErrorNs / configuredImpairment.delayNs(),
                meanDelayErrorNs / 1e6,
                configuredImpairment.delayNs() / 1e6));
    }
}

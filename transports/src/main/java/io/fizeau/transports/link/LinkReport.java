package io.fizeau.transports.link;

import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.OneWay;
import io.fizeau.transports.link.impair.PathCounts;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a link did since its impairment was applied. Immutable.
 *
 * @param link the name of its kind.
 * @param impairment the impairment in its text form, with the seed.
 * @param toServer the packets from the client to the server.
 * @param toClient the packets from the server to the client.
 * @param unscheduled packets that were sent into the link and vanished although nobody had scheduled it.
 * @param tcp what holds for TCP on the link's routes, read back from the kernel.
 * @param trouble what broke in the link, or empty.
 * @param details what else there is to know, name to text.
 */
public record LinkReport(
        String link,
        String impairment,
        PathCounts toServer,
        PathCounts toClient,
        long unscheduled,
        String tcp,
        String trouble,
        Map<String, String> details) {
    /** The verdict on a link that did what it was asked to. */
    public static final String FINE = "ok";

    /** By how much of the delay asked for the realised one may be off in the mean. */
    public static final double DELAY_TOLERANCE = 0.10;

    /** Copies the details. */
    public LinkReport {
        details = Map.copyOf(details);
    }

    /**
     * Whether what was measured over the link may be used.
     *
     * @return {@link #FINE}, or in one line why not.
     */
    public String verdict() {
        return check().detail();
    }

    /** The note {@code link.status}, by which readers of a run decide. {@code link.verdict} explains it to people. */
    private enum Status {
        OK,
        FAILED,
        BYPASSED,
        UNSCHEDULED_LOSS,
        DELAY_INACCURATE
    }

    private record Check(Status status, String detail) {}

    private Check check() {
        if (!trouble.isEmpty()) {
            return new Check(Status.FAILED, trouble);
        }
        if (toServer.seen() + toClient.seen() == 0 && !impairment.equals(Impairment.NONE.text())) {
            return new Check(Status.BYPASSED, "no packet came through the link: what was measured went past it");
        }
        final long vanished = unscheduled + toServer.lostByOverflow() + toClient.lostByOverflow();
        if (vanished > 0) {
            return new Check(
                    Status.UNSCHEDULED_LOSS, vanished + " packets vanished unscheduled: the link could not keep up");
        }
        final Impairment asked = Impairment.parse(impairment);
        return delayError("to the server", asked.toServer(), toServer)
                .or(() -> delayError("to the client", asked.toClient(), toClient))
                .map(detail -> new Check(Status.DELAY_INACCURATE, detail))
                .orElse(new Check(Status.OK, FINE));
    }

    /**
     * The report as notes.
     *
     * @return name to text: {@code link}, {@code link.status}, {@code link.verdict} and what was counted.
     */
    public Map<String, String> notes() {
        final Map<String, String> notes = new LinkedHashMap<>();
        notes.put("link", link);
        notes.put("link.status", check().status().name());
        notes.put("link.verdict", verdict());
        notes.put("impairment", impairment);
        notes.put("link.tcp", tcp);
        notes.put("link.unscheduled", Long.toString(unscheduled));
        toServer.toMap().forEach((name, count) -> notes.put("link.toServer." + name, Long.toString(count)));
        toClient.toMap().forEach((name, count) -> notes.put("link.toClient." + name, Long.toString(count)));
        details.forEach((name, text) -> notes.put("link." + name, text));
        return notes;
    }

    /** What waits for a rate limit alone is not judged: the time of one packet on the wire is shorter than a wake-up. */
    private static Optional<String> delayError(final String way, final OneWay asked, final PathCounts counts) {
        if (counts.delayed() == 0 || asked.delayNs() == 0) {
            return Optional.empty();
        }
        final double meanLateNs = (double) counts.lateNs() / counts.delivered();
        if (Math.abs(meanLateNs) <= DELAY_TOLERANCE * asked.delayNs()) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "the delay %s is off by %.0f %%: packets came %.3f ms late in the mean over a link of %.3f ms",
                way,
                100 * meanLateNs / asked.delayNs(),
                meanLateNs / 1e6,
                asked.delayNs() / 1e6));
    }
}

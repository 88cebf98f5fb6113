package io.fizeau.transports.link.relay;

import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.TransferCounts;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import java.util.Map;

/**
 * Counts the bytes to whose transfer time a relay adds more than {@link LinkReport#DELAY_TOLERANCE}.
 *
 * <p>A relay that is idle on average can still be too slow for a burst. The last packet of a burst then waits for a whole <i>busy
 * period</i>: in the kernel's queue until the relay reads it, or behind the other packets until the relay releases it. The link
 * itself would have taken their serialisation time, so the relay adds the rest. The modelled transfer time is that serialisation
 * time plus half of the RTT. A link without a delay has no such model, and the meter counts nothing.
 *
 * <p>Confined to the relay thread. It reads no clock, and allocates only in {@link #counters}.
 */
final class TransferMeter {
    private final List<ImpairedPath> paths;
    private final long delayNs;
    private final TransferCounts reads = new TransferCounts();
    private final TransferCounts releases = new TransferCounts();

    // The counters of each path at the end of the last busy period.
    private final long[] lastAdmittedBytes;
    private final long[] lastReleasedBytes;

    private boolean isBusy;
    private long startNs;
    private long nextReleaseNs = Long.MAX_VALUE;

    /** Creates a meter for paths that have not yet had a packet. */
    TransferMeter(final Impairment impairment, final List<ImpairedPath> paths) {
        this.paths = List.copyOf(paths);
        this.delayNs = (impairment.toServer().delayNs() + impairment.toClient().delayNs()) / 2;
        this.lastAdmittedBytes = new long[paths.size()];
        this.lastReleasedBytes = new long[paths.size()];
    }

    /** Takes a finished duty cycle. The first one without work ends a busy period. */
    void onDutyCycle(final long cycleStartNs, final int workCount) {
        if (delayNs == 0 || isBusy == (workCount > 0)) {
            return;
        }
        isBusy = !isBusy;
        if (isBusy) {
            startNs = cycleStartNs;
        } else {
            endBusyPeriod(cycleStartNs);
        }
    }

    private void endBusyPeriod(final long endNs) {
        final long wakeUpErrorNs = nextReleaseNs == Long.MAX_VALUE ? 0 : Math.max(0, startNs - nextReleaseNs);
        long admittedBytes = 0;
        long releasedBytes = 0;
        long serialisationNs = 0;
        nextReleaseNs = Long.MAX_VALUE;
        for (int i = 0; i < paths.size(); i++) {
            final ImpairedPath path = paths.get(i);
            final long admitted = path.admittedBytes() - lastAdmittedBytes[i];
            final long released = path.releasedBytes() - lastReleasedBytes[i];
            lastAdmittedBytes[i] += admitted;
            lastReleasedBytes[i] += released;
            admittedBytes += admitted;
            releasedBytes += released;
            serialisationNs = Math.max(serialisationNs, path.serialisationNs(Math.max(admitted, released)));
            nextReleaseNs = LinkPaths.earliest(endNs, nextReleaseNs, path.nextScheduledReleaseNs());
        }
        final long backlogNs = Math.max(0, endNs - startNs - serialisationNs);
        final double toleranceNs = LinkReport.DELAY_TOLERANCE * (delayNs + serialisationNs);
        reads.add(admittedBytes, backlogNs, toleranceNs);
        releases.add(releasedBytes, wakeUpErrorNs + backlogNs, toleranceNs);
    }

    /** Returns the counters of the finished busy periods, as details of a {@link LinkReport}. */
    Map<String, String> counters() {
        return Map.of(LinkReport.READS, reads.text(), LinkReport.RELEASES, releases.text());
    }
}

package io.fizeau.studies.consensus;

import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;

/** The findings that the forks of this study report. */
final class ClusterFindings {

    static final ForkFinding STALE_READS_UNCHECKED = new ForkFinding(
            "STALE_READS_UNCHECKED",
            ForkImpact.WARNING,
            "stale reads unchecked",
            "no client read from a deposed leader, because this protocol's client cannot select a node");

    private static final ForkFinding NO_QUORUM = new ForkFinding(
            "OUTAGE_OUTLASTS_FAULT",
            ForkImpact.WARNING,
            "no quorum",
            "the unavailability is the duration of the fault plus the restart, which is mostly JVM start-up");

    private static final ForkFinding NO_FAILOVER = new ForkFinding(
            "NO_FAILOVER",
            ForkImpact.DISTORTION,
            "no failover",
            "no failover: an outage outlasted its fault, so the unavailability depends on the fault's duration; raise -p faultTime");

    private ClusterFindings() {}

    /** Returns the finding that a cluster lost or duplicated a write, or returned a stale value. */
    static ForkFinding violation(final String description) {
        return new ForkFinding(
                "NOT_LINEARIZABLE", ForkImpact.VIOLATION, "not linearizable", "not linearizable: " + description);
    }

    /** Returns the finding that the client got no response in the second half of a fault. */
    static ForkFinding outlasted(final ClusterFault fault) {
        return fault == ClusterFault.MAJORITY_KILLED || fault == ClusterFault.DISKS_FULL ? NO_QUORUM : NO_FAILOVER;
    }
}

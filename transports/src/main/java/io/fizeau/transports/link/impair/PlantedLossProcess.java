package io.fizeau.transports.link.impair;

import org.jspecify.annotations.Nullable;

/** Decides for each packet of a path what its {@link PlantedLoss} does. Not thread-safe; allocation-free. */
final class PlantedLossProcess {
    /** The effect on one packet. */
    enum PlantedAction {
        PASS,
        DROP,
        HOLD_BACK,
        /** The packet passes, and the held-back packet follows it. */
        RELEASE
    }

    private @Nullable PlantedLoss loss; // null once it is complete
    private int countedPackets;

    void arm(final PlantedLoss newLoss) {
        loss = newLoss;
        countedPackets = 0;
    }

    PlantedAction onPacket(final long nowNs, final int length) {
        final PlantedLoss armed = loss;
        if (armed == null
                || nowNs - armed.startNs() < 0
                || length
                        < (countedPackets < Math.max(1, armed.skippedPackets())
                                ? armed.dataBytes()
                                : armed.followingBytes())) {
            return PlantedAction.PASS;
        }
        final int index = countedPackets++ - armed.skippedPackets();
        if (index < 0) {
            return PlantedAction.PASS;
        }
        final boolean isLast = index == (armed.isReordered() ? armed.packets() : armed.packets() - 1);
        if (isLast) {
            loss = null;
        }
        if (!armed.isReordered()) {
            return PlantedAction.DROP;
        }
        if (index == 0) {
            return PlantedAction.HOLD_BACK;
        }
        return isLast ? PlantedAction.RELEASE : PlantedAction.PASS;
    }
}

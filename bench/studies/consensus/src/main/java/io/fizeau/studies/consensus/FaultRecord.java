package io.fizeau.studies.consensus;

import io.fizeau.transports.link.Blackout;

/**
 * The course of one injected fault. Times are from the client's {@link System#nanoTime()}.
 *
 * @param injectedNs the time at which the injection was requested, shortly before it took effect.
 * @param interval the time in which the fault was in effect.
 * @param readyNs the latest time at which a node's process became ready.
 * @param caughtUpNs the time at which every node had applied a command that was submitted after the fault.
 * @param recoveredNs a time after that, at which the client had no backlog.
 * @param restartCount the number of node processes that exited.
 */
record FaultRecord(
        long injectedNs, Blackout interval, long readyNs, long caughtUpNs, long recoveredNs, int restartCount) {}

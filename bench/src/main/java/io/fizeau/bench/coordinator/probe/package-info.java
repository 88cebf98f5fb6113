/**
 * The probe of the network path between two hosts: its reachability, RTT, rates, queues and loss.
 *
 * <p><b>A real path is probed, and then treated like an emulated one.</b> Windows, durations and the diagnosis all
 * depend on the path's RTT and rate. Only an emulator knows them in advance.
 *
 * <p>The coordinator probes the path once, before the first fork. The result is a {@code NetworkPath}, the same type
 * that an impairment yields. Only the counters differ: an emulator counts its drops, and a real path's are inferred.
 *
 * <ul>
 *   <li>The probe sends only the run's protocols, so it needs no further firewall rule, and finds a missing one.
 *   <li>UDP is ACK-clocked. The flow grows until the BDP and the queue are full. That gives the rate at the receiver,
 *       and the queue from the added delay. Packet trains are shorter, but any token bucket misleads them.
 *   <li>TCP adds flows until the sum stops growing. One flow would measure its window or the loss rate.
 *   <li>A rate is certain only with evidence of a bottleneck: idle hosts, two equal measurements and, over UDP, a
 *       standing queue. Any other rate is a lower bound. It still sizes windows, but never yields {@code link rate}.
 *   <li>The queue is a lower bound too. A window that is too small gets {@code window}. One that is too large would
 *       overflow the queue, and blame the transport for the harness's choice.
 *   <li>The probe's result is not part of the experiment or of a row, so that a repetition probes again, and two runs
 *       can be compared.
 * </ul>
 *
 * <p>The cost: the probe saturates the path for a few seconds. A path that changes later is not noticed, unless a row
 * is faster than the path allows.
 */
@NullMarked
package io.fizeau.bench.coordinator.probe;

import org.jspecify.annotations.NullMarked;

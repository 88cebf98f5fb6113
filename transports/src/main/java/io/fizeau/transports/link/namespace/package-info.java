/**
 * The {@code tun} and {@code nft} links, and the network namespaces that they run in.
 *
 * <p><b>Network emulation runs in its own namespaces.</b> Emulating a link for kernel TCP needs a device, routes and
 * rules. It must not change the host's network configuration. It should work without root, and leave nothing behind,
 * even after {@code kill -9}.
 *
 * <p>If the link emulator needs the kernel, Fizeau relaunches its own command in new network, PID and mount
 * namespaces. The inner process is PID 1, and exits with the outer process. The kernel then kills all its descendants
 * and removes the network, so no clean-up is necessary.
 *
 * <p>The relay that delays and drops packets is a thread of the inner process, which is otherwise idle during a
 * measurement. Inside a fork, the relay would become part of the measurement.
 *
 * <p>These alternatives are worse:
 *
 * <ul>
 *   <li>{@code ip netns add} needs root, and leaves named namespaces behind.
 *   <li>{@code setns} in a running JVM affects only one of its threads.
 *   <li>A daemon that holds the namespaces would outlive the run.
 * </ul>
 *
 * <p>The cost: both processes plan the run, and the host must allow the user to create namespaces.
 */
@NullMarked
package io.fizeau.transports.link.namespace;

import org.jspecify.annotations.NullMarked;

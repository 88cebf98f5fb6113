/**
 * The small SPI for plug-in transports, and the adapter that completes it. Start with {@link
 * io.fizeau.core.simple.SimpleTransport}.
 *
 * <p><b>Plug-ins have a small SPI.</b> The built-in transports need control over threads, blocking and the connection
 * lifecycle. An adapter for a messaging library rarely does, and should not have to implement them.
 *
 * <p>Plug-ins implement {@code SimpleTransport}, and one adapter turns that into a {@code Transport}. Only the small
 * SPI is stable.
 *
 * <ul>
 *   <li>Polled and callback libraries share one API. A channel passes messages to its own {@code deliver}, from {@code
 *       poll} or from a callback.
 *   <li>Fizeau serializes its calls to a channel, so a polled plug-in needs no locking, although any thread may close
 *       it.
 *   <li>A library is started on one of Fizeau's threads. Its own threads inherit the CPU affinity and the thread
 *       group, so they are pinned and observed even if the library takes no thread factory.
 *   <li>A managed process, such as a broker, belongs to the server. It starts wherever the server does, so the TCK,
 *       {@code fizeau serve}, {@code --hosts} and {@code --impair} need no special case.
 * </ul>
 *
 * <p>The cost: there are two SPIs. The small one adds a CAS to each send, and has no half-close.
 */
@NullMarked
package io.fizeau.core.simple;

import org.jspecify.annotations.NullMarked;

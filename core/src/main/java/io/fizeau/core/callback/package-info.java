/**
 * Base classes for transports whose library has an event loop or its own threads, and delivers through callbacks.
 *
 * <p><b>The harness runs on the library's event loop.</b> An adapter that queues messages between a library's thread
 * and the harness adds thread hand-offs and copies. The results would charge them to the library.
 *
 * <p>A poll is one iteration of the library's event loop, and the handler runs inside the library's callback. {@code
 * CallbackConnection} queues a message only if it cannot be delivered at once.
 *
 * <p>An event loop belongs to one thread, so such a transport declares {@code IoModel.EVENT_LOOP}. The harness and the
 * TCK then make all calls on one thread, which the transport may supply.
 *
 * <p>These alternatives are worse:
 *
 * <ul>
 *   <li>An event loop that belongs to whichever thread holds a lock. Netty's io_uring works only on the thread that
 *       first ran it, and Netty caches buffers only on its own type of thread.
 *   <li>Load generators that send from callbacks and timers. JMH could not time an operation, and each generator would
 *       exist twice.
 * </ul>
 *
 * <p>The cost: several client threads need {@code threading=internal}. If a library does not expose its loop, a closed
 * loop still includes the hand-off from the handler to the waiting load generator.
 */
@NullMarked
package io.fizeau.core.callback;

import org.jspecify.annotations.NullMarked;

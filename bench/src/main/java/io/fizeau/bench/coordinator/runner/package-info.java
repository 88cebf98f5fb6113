/**
 * Fizeau's own suites as a source of rows and launchers: their plug-ins, builds and forks.
 *
 * <p><b>An HTTP server is measured through a transport with a fixed request.</b> Comparing servers needs the same
 * closed loop, open loop and sweep as comparing transports.
 *
 * <p>The load generators do not know HTTP. The transport {@code http} sends the user's request in place of each
 * message, and delivers the message when the response has ended. Only throughput differs: a window of requests
 * replaces the one-way stream.
 *
 * <ul>
 *   <li>The client is Netty, on the load generator's thread. The JDK's {@code HttpClient} hands each response between
 *       threads.
 *   <li>Warm clients replace the forks. The client is not under test, so a fresh JVM would not give a new sample.
 *       {@code WarmClients} runs one trial after another in the same JVMs, and the engine treats each trial as a fork.
 *   <li>Servers alternate. Loading both at once would favour the one that takes more CPU time.
 *   <li>C2 does not speculate in that client. Code that is specialised for one server's responses would be deoptimized
 *       by another's. A slow server sends too few responses for a quick recompilation.
 *   <li>A managed server is stopped outside its slices, so its background work cannot slow down the other server.
 *   <li>One {@code Connection} is a pool. Assigning requests to connections round-robin would queue one behind a slow
 *       response while other connections are free.
 *   <li>One failed request invalidates the row. An error is often faster than a response, so tolerating some would
 *       shift the percentiles.
 * </ul>
 *
 * <p>The cost: the client has one thread, and can be the bottleneck for a fast server.
 */
@NullMarked
package io.fizeau.bench.coordinator.runner;

import org.jspecify.annotations.NullMarked;

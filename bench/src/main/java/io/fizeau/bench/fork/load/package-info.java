/** Single-threaded load generators: the closed loop, the open loop and the credit-based one-way stream. */
@NullMarked
package io.fizeau.bench.fork.load;

import org.jspecify.annotations.NullMarked;

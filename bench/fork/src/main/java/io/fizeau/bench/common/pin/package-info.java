/** CPU affinity and scheduling policy of the measuring, serving and JIT compiler threads. */
@NullMarked
package io.fizeau.bench.common.pin;

import org.jspecify.annotations.NullMarked;

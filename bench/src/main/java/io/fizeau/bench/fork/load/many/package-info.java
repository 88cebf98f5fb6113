/** Multi-connection load generators: connection churn, echo over many connections, and fan-out. */
@NullMarked
package io.fizeau.bench.fork.load.many;

import org.jspecify.annotations.NullMarked;

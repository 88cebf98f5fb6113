/** Multi-connection load generators: connection churn, and echo over many connections. */
@NullMarked
package io.fizeau.bench.fork.load.many;

import org.jspecify.annotations.NullMarked;

/** Samples the stacks of a client or a server for {@code --flamegraph}. */
@NullMarked
package io.fizeau.bench.common.profile;

import org.jspecify.annotations.NullMarked;

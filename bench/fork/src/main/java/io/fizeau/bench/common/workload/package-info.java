/** The sizes, send times and payloads of messages: size distributions, replayed traces and sample files. */
@NullMarked
package io.fizeau.bench.common.workload;

import org.jspecify.annotations.NullMarked;

/** Reads the metadata of the host, the JVM and the process for the manifest. */
@NullMarked
package io.fizeau.bench.common.host;

import org.jspecify.annotations.NullMarked;

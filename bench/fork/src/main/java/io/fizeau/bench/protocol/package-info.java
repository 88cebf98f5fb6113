/** What a fork exchanges with its server and its coordinator: the echo protocol, and the files with its notes. */
@NullMarked
package io.fizeau.bench.protocol;

import org.jspecify.annotations.NullMarked;

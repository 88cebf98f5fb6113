/** The measurement of loss recovery: it plants one loss at a time, and analyses what the link and the client saw. */
@NullMarked
package io.fizeau.bench.fork.recovery;

import org.jspecify.annotations.NullMarked;

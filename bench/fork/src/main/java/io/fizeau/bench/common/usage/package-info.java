/** How a process and its message thread spend their time. */
@NullMarked
package io.fizeau.bench.common.usage;

import org.jspecify.annotations.NullMarked;

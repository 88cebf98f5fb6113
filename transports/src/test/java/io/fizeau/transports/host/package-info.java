/** What the machine offers to the tests, and whether the transports and links agree. */
@NullMarked
package io.fizeau.transports.host;

import org.jspecify.annotations.NullMarked;

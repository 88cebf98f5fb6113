/** The TCK's fixtures: verifying endpoints, clients, and servers in this or another JVM. */
@NullMarked
package io.fizeau.core.tck.rig;

import org.jspecify.annotations.NullMarked;

/** Length-prefixed messages over Netty's TCP channels. */
@NullMarked
package io.fizeau.plugins.netty;

import org.jspecify.annotations.NullMarked;

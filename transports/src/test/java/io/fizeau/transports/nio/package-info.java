/** Tests of the NIO stream transports. */
@NullMarked
package io.fizeau.transports.nio;

import org.jspecify.annotations.NullMarked;

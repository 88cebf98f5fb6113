/** Messages as unary calls or on a bidirectional stream of grpc-java. */
@NullMarked
package io.fizeau.plugins.grpc;

import org.jspecify.annotations.NullMarked;

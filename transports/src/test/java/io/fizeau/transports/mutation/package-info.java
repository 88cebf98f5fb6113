/** Mutation testing support: injects faults into sources to show that tests detect them. */
@NullMarked
package io.fizeau.transports.mutation;

import org.jspecify.annotations.NullMarked;

/** Requests to several servers: who gets them, and servers that take their time without using a processor. */
@NullMarked
package io.fizeau.bench.suite.balance;

import org.jspecify.annotations.NullMarked;

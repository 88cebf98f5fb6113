/** The code that joins a user's JMH jar in a fork. It depends only on JMH and the JDK. */
@NullMarked
package io.fizeau.bench.agent;

import org.jspecify.annotations.NullMarked;

/** The wire format of benchmark messages: a flyweight for the header, and a verifiable payload. */
@NullMarked
package io.fizeau.core.message;

import org.jspecify.annotations.NullMarked;

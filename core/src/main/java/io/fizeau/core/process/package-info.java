/** External programs, such as a broker or a user's server, that Fizeau starts and stops. */
@NullMarked
package io.fizeau.core.process;

import org.jspecify.annotations.NullMarked;

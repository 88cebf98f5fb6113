/** The commands that read runs, and the error handling and exit statuses of all commands. */
@NullMarked
package io.fizeau.results.cli;

import org.jspecify.annotations.NullMarked;

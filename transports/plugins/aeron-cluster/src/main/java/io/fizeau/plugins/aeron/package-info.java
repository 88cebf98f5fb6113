/** The consensus protocol {@code aeron-cluster}: Aeron Cluster's consensus module, archive and client. */
@NullMarked
package io.fizeau.plugins.aeron;

import org.jspecify.annotations.NullMarked;

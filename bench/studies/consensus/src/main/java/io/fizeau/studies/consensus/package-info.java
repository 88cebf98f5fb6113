/** The study of consensus protocols: commits and failover on a cluster of processes. */
@NullMarked
package io.fizeau.studies.consensus;

import org.jspecify.annotations.NullMarked;

/**
 * The study of consensus protocols: commits and failover on a cluster of processes.
 *
 * <p><a href="doc-files/clusters.html">The clusters</a> describes the checks, the client and the libraries' settings.
 */
@NullMarked
package io.fizeau.studies.consensus;

import org.jspecify.annotations.NullMarked;

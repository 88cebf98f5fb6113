/** Building blocks of the reliability protocols: segmentation and reassembly, RTT estimation and pacing. */
@NullMarked
package io.fizeau.transports.arq.stream;

import org.jspecify.annotations.NullMarked;

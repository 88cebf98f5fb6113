/** One publisher and many subscribers, of which one may be slow. */
@NullMarked
package io.fizeau.studies.scale.fanout;

import org.jspecify.annotations.NullMarked;

/** Discovery of transports, layers and plug-ins, and resolution of specs. */
@NullMarked
package io.fizeau.core.registry;

import org.jspecify.annotations.NullMarked;

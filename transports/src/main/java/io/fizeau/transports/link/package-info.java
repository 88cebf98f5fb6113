/**
 * Network emulation between client and server: the link SPI, the registry of link kinds, and cross-process link
 * control.
 */
@NullMarked
package io.fizeau.transports.link;

import org.jspecify.annotations.NullMarked;

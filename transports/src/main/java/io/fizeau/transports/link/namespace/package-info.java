/** The {@code tun} and {@code nft} links, and the network namespaces that they run in. */
@NullMarked
package io.fizeau.transports.link.namespace;

import org.jspecify.annotations.NullMarked;

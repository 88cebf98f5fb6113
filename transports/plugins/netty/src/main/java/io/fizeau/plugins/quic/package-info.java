/** QUIC over Netty's native codec, which wraps Cloudflare's quiche. */
@NullMarked
package io.fizeau.plugins.quic;

import org.jspecify.annotations.NullMarked;

/** Conformance and hostile-peer tests of the HTTP transports. */
package io.fizeau.transports.http;

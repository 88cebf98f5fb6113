/** Tests that apply to several transports. */
package io.fizeau.transports;

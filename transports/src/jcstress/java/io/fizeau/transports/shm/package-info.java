/** Stress tests of the shared memory transport. */
package io.fizeau.transports.shm;

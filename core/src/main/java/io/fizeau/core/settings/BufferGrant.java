package io.fizeau.core.settings;

import io.fizeau.core.host.SocketBuffer;

/**
 * The size of a socket buffer that an option requests, and the size that this host's kernel grants. Immutable.
 *
 * @param option the name of the option.
 */
public record BufferGrant(String option, int requestedBytes, int grantedBytes) {
    /** Returns whether the kernel grants less than the request. */
    public boolean isCapped() {
        return grantedBytes < requestedBytes;
    }

    /** Returns a phrase with both sizes. */
    public String text() {
        return option + '=' + grantedBytes + " instead of " + requestedBytes;
    }

    /** Returns the instruction with which the user lifts the cap. */
    public String remedy() {
        return SocketBuffer.remedy(requestedBytes);
    }
}

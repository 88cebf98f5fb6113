package io.fizeau.transports.shm;

import java.nio.file.Path;
import org.agrona.IoUtil;

/**
 * A client's connect request, whose resources must exist until the server responds. Any thread may cancel it.
 *
 * @param path the request file in the listener's directory.
 * @param memory the connection's shared memory.
 */
record ShmConnectRequest(Path path, SealedMemory memory) {
    /**
     * Deletes the file and closes the descriptor, once both mappings exist or the connect has failed. Idempotent.
     */
    void cancel() {
        IoUtil.deleteIfExists(path.toFile());
        memory.close();
    }
}

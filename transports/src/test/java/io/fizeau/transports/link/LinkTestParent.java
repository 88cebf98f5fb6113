package io.fizeau.transports.link;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;

/** A parent process that starts a child in a namespace and waits. A test kills it to check the cleanup. */
public final class LinkTestParent {
    private LinkTestParent() {}

    /** Arguments: those of {@link LinkTestChild}. */
    public static void main(final String[] args) throws Exception {
        final Process process = LinkTestProcess.start(args);
        try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
            process.getInputStream().transferTo(out);
        }
        process.waitFor();
    }
}

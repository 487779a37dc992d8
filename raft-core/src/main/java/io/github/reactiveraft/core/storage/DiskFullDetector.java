package io.github.reactiveraft.core.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Distinguishes a full disk from a broken one. Java hides the system's error codes, and its messages are localised, so
 * this class uses the exception's type and small tests. If in doubt it reports a full disk, because another try loses
 * nothing; but not after a failed sync.
 */
final class DiskFullDetector {

    private DiskFullDetector() {}

    /** Work that needs a file descriptor or creates a name. */
    @FunctionalInterface
    interface Opening<T> {
        T run() throws IOException;
    }

    /**
     * Opens, creates or renames a file. A missing file or permission is permanent and has its own exception type. All
     * else may pass: descriptors, inodes, a quota or memory may be used up.
     */
    static <T> T opened(Opening<T> opening) throws IOException {
        try {
            return opening.run();
        } catch (FileSystemException e) {
            throw e.getClass() == FileSystemException.class ? full(e) : e;
        }
    }

    /**
     * Classifies a failed write beyond the end of a file: the disk is full if it has less space than needed, or if the
     * file's existing bytes can still be written.
     *
     * @param bytes that were still to be written
     */
    static IOException notGrown(IOException failure, FileChannel file, long bytes, Path directory) {
        return hasLessThan(bytes, directory) || isWritable(file) ? full(failure) : failure;
    }

    private static boolean isWritable(FileChannel file) {
        try {
            if (file.size() > 0) {
                ByteBuffer first = ByteBuffer.allocate(1);
                file.read(first, 0);
                file.write(first.flip(), 0);
                file.force(false);
            }
            return true;
        } catch (IOException broken) {
            return false;
        }
    }

    /** Classifies a failed sync: full only if no space is left, as some file systems allocate it only now. */
    static IOException notForced(IOException failure, Path directory) {
        return hasLessThan(1, directory) ? full(failure) : failure;
    }

    private static boolean hasLessThan(long bytes, Path directory) {
        try {
            return Files.getFileStore(directory).getUsableSpace() < bytes;
        } catch (IOException | SecurityException unknown) {
            return false;
        }
    }

    private static DiskFullException full(IOException cause) {
        return new DiskFullException(String.valueOf(cause.getMessage()), cause);
    }
}

package io.quorate.cli.support.internal.program;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes file errors. The JDK's own messages are often just the file name. */
public final class FileErrors {

    private FileErrors() {}

    /** {@return a message with the problem and the file} */
    public static String of(final IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return "no permission for " + denied.getFile();
        }
        if (e instanceof NoSuchFileException missing) {
            return "there is no " + missing.getFile();
        }
        if (e instanceof FileSystemException problem && problem.getReason() != null) {
            return problem.getFile() + ": " + problem.getReason();
        }
        return String.valueOf(e.getMessage());
    }
}

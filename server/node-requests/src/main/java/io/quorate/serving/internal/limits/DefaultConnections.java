package io.quorate.serving.internal.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The default limit of a node's connections. It leaves half of the file descriptors to the store. */
public final class DefaultConnections {

    private static final int LEAST = 1_024;
    /** Half of it, the part of one address, carries 1,000 clients with four connections each. */
    private static final int MOST = 8_192;

    private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d{1,18})");

    private DefaultConnections() {}

    /** Reads Linux's file, since the JDK tells the limit only through a module that a runtime may lack. */
    public static int ofThisProcess() {
        try {
            return of(Files.readString(Path.of("/proc/self/limits")));
        } catch (final IOException e) {
            return MOST;
        }
    }

    static int of(final String limits) {
        final Matcher files = OPEN_FILES.matcher(limits);
        return files.find() ? (int) Math.max(LEAST, Math.min(MOST, Long.parseLong(files.group(1)) / 2)) : MOST;
    }
}

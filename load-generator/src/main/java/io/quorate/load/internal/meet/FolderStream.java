package io.quorate.load.internal.meet;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Sends a run folder through a connection, as a ZIP stream. Who receives takes nothing but plain files of a limited size. */
final class FolderStream {
    private static final int DEPTH = 2;
    private static final int MAX_FILES = 10_000;
    private static final long MAX_BYTES = 4L << 30;
    private static final int CHUNK_BYTES = 1 << 16;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*(/[A-Za-z0-9_-][A-Za-z0-9._-]*)?");

    private FolderStream() {}

    static void write(final Path folder, final OutputStream out) throws IOException {
        final List<Path> files;
        try (Stream<Path> found = Files.walk(folder, DEPTH)) {
            files = found.filter(Files::isRegularFile).sorted().toList();
        }
        final ZipOutputStream zip = new ZipOutputStream(out);
        for (final Path file : files) {
            zip.putNextEntry(new ZipEntry(folder.relativize(file).toString().replace('\\', '/')));
            Files.copy(file, zip);
            zip.closeEntry();
        }
        zip.finish();
    }

    static void read(final InputStream in, final Path folder) throws IOException {
        // Closing would close the connection, on which the answer goes back.
        final ZipInputStream zip = new ZipInputStream(new FilterInputStream(in) {
            @Override
            public void close() {}
        });
        final byte[] chunk = new byte[CHUNK_BYTES];
        long leftBytes = MAX_BYTES;
        int files = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (!NAME.matcher(entry.getName()).matches() || ++files > MAX_FILES) {
                throw new IOException("a run folder has no file " + entry.getName());
            }
            final Path file = folder.resolve(entry.getName());
            Files.createDirectories(file.getParent());
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int length = zip.read(chunk); length >= 0; length = zip.read(chunk)) {
                    leftBytes -= length;
                    if (leftBytes < 0) {
                        throw new IOException("a run folder has at most " + MAX_BYTES + " bytes");
                    }
                    out.write(chunk, 0, length);
                }
            }
        }
        if (files == 0) {
            throw new IOException("it has sent nothing");
        }
    }
}

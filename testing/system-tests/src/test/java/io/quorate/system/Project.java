package io.quorate.system;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** The files of the source tree that these tests read. */
public final class Project {

    public static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    private Project() {}

    public static Path file(final String path) {
        return ROOT.resolve(path);
    }

    /** Finds files in the whole tree, but not in what builds and runs leave behind. */
    public static List<Path> filesEndingIn(final String suffix) throws IOException {
        final List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes attributes) {
                final boolean isSkipped = !folder.equals(ROOT)
                        && !ROOT.relativize(folder).toString().contains("src" + File.separator)
                        && folder.getFileName().toString().matches("target|runs|\\..*");
                return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                if (file.toString().endsWith(suffix)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(null);
        return files;
    }
}

package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Keeps other users of the machine from reading what is stored. On file systems without such rights, theirs decide. */
public final class OwnerOnly {
    private OwnerOnly() {}

    /** Creates a folder durably. Nobody else can reach its content, whatever rights the files have. */
    static void createFolder(final Path folder) throws IOException {
        create(folder.toAbsolutePath());
        restrict(folder, "rwx------");
    }

    /**
     * Like {@link #createFolder}, but the folder is the caller's own: of two callers, only one succeeds.
     *
     * @throws java.nio.file.FileAlreadyExistsException if something has that name
     */
    public static void createNewFolder(final Path folder) throws IOException {
        final Path parent = Objects.requireNonNull(folder.toAbsolutePath().getParent(), "a root always exists");
        create(parent);
        createInExisting(parent, folder);
    }

    /** Like {@link #createNewFolder}, but fails if the parent is gone. */
    public static void createInExisting(final Path parent, final Path folder) throws IOException {
        Files.createDirectory(folder);
        restrict(folder, "rwx------");
        Folders.sync(parent);
    }

    /** Creates a folder and those above it, and syncs their names. */
    private static void create(final Path folder) throws IOException {
        final Path parent = folder.getParent();
        if (parent != null && !Files.exists(folder)) {
            create(parent);
            Files.createDirectories(folder);
            Folders.sync(parent);
        }
    }

    static void restrictFile(final Path file) throws IOException {
        restrict(file, "rw-------");
    }

    private static void restrict(final Path path, final String rights) throws IOException {
        if (Files.getFileAttributeView(path, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(rights));
        }
    }
}

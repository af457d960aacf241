package io.quorate.rocksdb.internal.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.StoreRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeLibraryTest {
    private static final String NOEXEC = "lib.so: failed to map segment from shared object";

    @TempDir
    private Path temp;

    @Test
    void shouldUseTheNextPlaceAndLeaveNothingWhenOneIsMissingFullOrNoexec() throws IOException {
        final Path full = Files.createDirectory(temp.resolve("full"));
        final Path noexec = Files.createDirectory(temp.resolve("noexec"));
        final Path good = Files.createDirectory(temp.resolve("good"));
        final List<Path> loaded = new ArrayList<>();

        NativeLibrary.load(
                List.of(temp + "/missing", full.toString(), noexec.toString(), good.toString(), temp.toString()),
                folder -> {
                    Files.createFile(folder.resolve("lib.so"));
                    if (folder.startsWith(full)) {
                        throw new IOException("No space left on device");
                    }
                    if (folder.startsWith(noexec)) {
                        throw new UnsatisfiedLinkError(NOEXEC);
                    }
                    loaded.add(folder.getParent());
                });

        assertEquals(List.of(good), loaded);
        for (final Path place : List.of(full, noexec, good)) {
            assertArrayEquals(new String[0], place.toFile().list());
        }
    }

    @ParameterizedTest
    @CsvSource({
        NOEXEC + ", set ROCKSDB_SHAREDLIB_DIR",
        "lib.so: Fehler beim Mappen des Shared Objects, set ROCKSDB_SHAREDLIB_DIR",
        "Error loading shared library libstdc++.so.6: No such file or directory, install the library",
        "librocksdbjni-linux64-musl.so was not found inside JAR., classifier linux64-musl",
        "librocksdbjni-osx-arm64.jnilib was not found inside JAR., build on this system"
    })
    void shouldNameTheFixWhenTheLibraryCannotBeLoaded(final String fault, final String fix) {
        final String message = assertThrows(
                        StoreRefusedException.class,
                        () -> NativeLibrary.load(List.of(temp.toString()), folder -> {
                            if (fault.contains("JAR")) {
                                throw new IllegalStateException(fault);
                            }
                            throw new UnsatisfiedLinkError(fault);
                        }))
                .getMessage();

        assertTrue(message.contains(fix), message);
        assertEquals(1, message.lines().count());
    }
}

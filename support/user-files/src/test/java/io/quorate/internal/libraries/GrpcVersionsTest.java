package io.quorate.internal.libraries;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcVersionsTest {

    @Test
    void shouldRefuseGrpcOnlyWhenItIsKnownToBeOlder() {
        assertTrue(GrpcVersions.isTooOld("1.67.1"));
        assertTrue(GrpcVersions.isTooOld("1.9.0"));
        assertFalse(GrpcVersions.isTooOld("1.68.0"));
        assertFalse(GrpcVersions.isTooOld("1.100.0-SNAPSHOT"));
        assertFalse(GrpcVersions.isTooOld("2.0.0"));
        assertFalse(GrpcVersions.isTooOld("unknown"));
    }

    @Test
    void shouldNameWhatIsFoundAndNeededWhenProtobufIsOlder(@TempDir final Path folder) throws IOException {
        final Path jar = folder.resolve("protobuf-java-3.21.12.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("com/google/protobuf/ByteString.class"));
        }
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            final String message = assertThrows(IllegalStateException.class, () -> GrpcVersions.require(loader))
                    .getMessage();

            assertTrue(message.contains(" protobuf-java-3.21.12.jar"), message);
            assertTrue(message.contains("protobuf-java 3.25") && message.contains("protobuf-bom"), message);
        }
    }
}

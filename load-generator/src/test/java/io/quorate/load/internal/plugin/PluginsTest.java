package io.quorate.load.internal.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.memory.MemoryProvider;
import io.quorate.target.TargetProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

class PluginsTest {

    @TempDir
    private Path temp;

    @Test
    void shouldFindAPluginInAJarInAFolderAndBesideTheProgram() throws IOException {
        final Path jar = MemoryPlugin.jar(temp);

        for (final Plugins plugins : List.of(
                new Plugins(List.of(jar), null), new Plugins(List.of(temp), null), new Plugins(List.of(), temp))) {
            assertEquals(List.of("memory"), plugins.named("memory").schemes());
            assertEquals(
                    List.of(jar.toString()),
                    plugins.all().stream().map(Plugins.Found::origin).toList());
        }
    }

    @Test
    void shouldShareOnlyTheApiWithAPlugin() throws Exception {
        final TargetProvider provider = new Plugins(List.of(MemoryPlugin.jar(temp)), null).named("memory");
        final ClassLoader loader = provider.getClass().getClassLoader();

        assertNotSame(MemoryProvider.class, provider.getClass());
        assertSame(TargetProvider.class, loader.loadClass(TargetProvider.class.getName()));
        assertSame(Logger.class, loader.loadClass(Logger.class.getName()));
        for (final String own :
                new String[] {"io.quorate.QuorateClient", "org.HdrHistogram.Histogram", "picocli.CommandLine"}) {
            assertThrows(ClassNotFoundException.class, () -> loader.loadClass(own), own);
        }
    }

    @Test
    void shouldFindOtherPluginsWhenOneCannotBeLoaded() throws IOException {
        final Path services = Files.createDirectories(temp.resolve("broken/META-INF/services"));
        Files.writeString(services.resolve(TargetProvider.class.getName()), "no.such.Provider");
        final Plugins plugins =
                new Plugins(List.of(temp.resolve("broken"), MemoryPlugin.jar(temp.resolve("jars"))), null);

        assertEquals(List.of("memory"), plugins.named("memory").schemes());
        assertEquals(1, plugins.problems().size());
        assertTrue(plugins.problems().get(0).contains("no.such.Provider"), plugins.problems()::toString);
    }

    @Test
    void shouldSuggestWhatIsMeantWhenThereIsNoSuchScheme() throws IOException {
        final Plugins plugins = new Plugins(List.of(MemoryPlugin.jar(temp)), null);

        assertTrue(message(() -> plugins.named("memroy")).contains("did you mean memory://?"));
        assertTrue(
                message(() -> plugins.named("cassandra")).contains("use memory://, or name its jar by --plugin-path"));
        assertTrue(message(() -> new Plugins(List.of(), null).named("redis")).contains("none is installed"));
        assertTrue(
                message(() -> new Plugins(List.of(temp.resolve("none")), null)).contains("there is no "));
    }

    private static String message(final Executable action) {
        return String.valueOf(
                assertThrows(IllegalArgumentException.class, action).getMessage());
    }
}

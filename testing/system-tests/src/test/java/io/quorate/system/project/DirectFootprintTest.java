package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.QuorateClient;
import io.quorate.internal.modules.NoContentHandlers;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.system.Project;
import io.quorate.transport.direct.DirectTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** What an application gets with {@code quorate-transport-direct}: few libraries, and no network library that could collide. */
class DirectFootprintTest {
    private static final String DIRECT = "quorate-transport-direct";

    /** Every artifact that it may bring, with a class by which to find its jar. */
    private static final Map<String, Class<?>> ALLOWED = Map.ofEntries(
            Map.entry(DIRECT, DirectTransport.class),
            Map.entry("quorate-user-files", TlsFiles.class),
            Map.entry("quorate-module-path", NoContentHandlers.class),
            Map.entry("quorate-client-core", QuorateClient.class),
            Map.entry("agrona", BitUtil.class),
            Map.entry("hash4j", Hashing.class),
            Map.entry("HdrHistogram", Histogram.class),
            Map.entry("jspecify", Nullable.class),
            Map.entry("slf4j-api", Logger.class));

    @Test
    void shouldBringOnlyClientCoreAndOurHelpersWhenAnApplicationDependsOnIt() throws Exception {
        final Set<String> expected = brought("quorate-client-core");
        expected.addAll(List.of(DIRECT, "quorate-user-files", "quorate-module-path"));

        assertEquals(expected, brought(DIRECT));
        assertEquals(new TreeSet<>(ALLOWED.keySet()), expected);
        assertTrue(brought("quorate-transport-grpc").contains("grpc-netty-shaded"), "the POMs are not understood");
    }

    /** An artifact and all that it passes on. The search ends at libraries that are not allowed anyway. */
    private static Set<String> brought(final String artifact) throws Exception {
        final Set<String> all = new TreeSet<>(List.of(artifact));
        for (final Path pom : poms(artifact)) {
            for (final String name : Modules.passedOn(pom)) {
                all.addAll(brought(name));
            }
        }
        return all;
    }

    private static List<Path> poms(final String artifact) throws Exception {
        if (artifact.startsWith("quorate-")) {
            final List<Path> poms = new ArrayList<>(List.of(Project.file("pom.xml")));
            Project.filesEndingIn("pom.xml").stream()
                    .filter(pom -> pom.endsWith(Path.of(artifact.substring("quorate-".length()), "pom.xml")))
                    .forEach(poms::add);
            return poms;
        }
        final Class<?> known = ALLOWED.get(artifact);
        // Maven keeps a library's POM beside its jar.
        return known == null
                ? List.of()
                : List.of(Path.of(place(known).toString().replaceFirst("jar$", "pom")));
    }

    private static Path place(final Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}

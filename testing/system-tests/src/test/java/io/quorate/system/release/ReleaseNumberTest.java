package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseNumberTest {

    private final List<Release> releases = Release.all();

    @Test
    void shouldBeTheNextNumberWhenAReleaseIsAdded() {
        assertEquals(releases.size() + 1, ReleaseNumber.CURRENT);
    }

    @Test
    void shouldNameACommitOnlyInTheTableWhenAPageSpeaksOfARelease() throws IOException {
        final String upgrading = Files.readString(Project.file("docs/upgrading.md"));
        for (int i = 0; i < releases.size(); i++) {
            final String commit = releases.get(i).name();
            final String row = "| " + (i + 1) + " | " + commit + " |";
            assertTrue(upgrading.contains(row), row);
            for (final Path page : Project.filesEndingIn(".md")) {
                assertFalse(Files.readString(page).replace(row, "").contains(commit), page + " names " + commit);
            }
        }
    }

    @Test
    void shouldNameThisVersionWhenAFileTellsWhatToInstall() throws IOException {
        final String version = "0." + ReleaseNumber.CURRENT + ".0";
        assertTrue(Files.readString(Project.file("README.md")).contains("-Drevision=" + version));
        assertTrue(Files.readString(Project.file("packaging/image/pom.xml")).contains("<jib.to.tags>" + version));
        for (final String sample : List.of("load-target", "modules", "quickstart", "spring-boot")) {
            final String pom = Files.readString(Project.file("samples/" + sample + "/pom.xml"));
            assertTrue(pom.contains("<quorate.version>" + version), sample);
            assertTrue(pom.contains(version + "/quorate-client-core-" + version), sample);
        }
    }
}

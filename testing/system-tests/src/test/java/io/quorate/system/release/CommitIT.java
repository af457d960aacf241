package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator can tell which commit a program and a running node were built from. */
@Tag("slow")
@Tag("full")
class CommitIT {

    @Test
    void shouldShowTheCommitInVersionLogAndRingWhenTheJarRecordsIt(@TempDir final Path temp) throws Exception {
        final String commit;
        try (JarFile jar = new JarFile(System.getProperty("quorate.jar"))) {
            commit = BuildCommit.of(jar.getManifest().getMainAttributes());
        }
        final String abbreviated = BuildCommit.abbreviated(commit);
        final String address = Ports.address();

        try (Program node =
                Program.start(temp, "node", "--listen=" + address, "--replication-factor=1", "--warmup=0s")) {
            final List<String> version =
                    Program.run(temp, "--version").out().lines().toList();
            assertEquals("commit " + Objects.requireNonNullElse(commit, "unknown"), version.get(2));

            assertEquals("release " + ReleaseNumber.CURRENT, version.get(3));

            node.awaitOut("listening on ");
            for (final String transport : List.of("grpc", "direct")) {
                final String ring = Commands.expect(
                                ExitCode.OK,
                                "ring --dial-timeout 60s --transport " + transport + " "
                                        + Commands.ringOptions(address))
                        .out();
                assertTrue(ring.contains("\nrelease  " + address + "  " + ReleaseNumber.CURRENT + "\n"), ring);
                assertTrue(ring.contains("\ncommit   " + address + "  " + abbreviated + "\n"), ring);
            }

            node.signal("TERM");
            final String log = node.end().err();
            assertTrue(log.lines().findFirst().orElseThrow().endsWith(version.get(0) + ", commit " + abbreviated), log);
        }
    }
}

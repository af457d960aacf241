package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.SeededRandom;
import java.io.BufferedReader;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * No start refuses a store whose process was killed, in a start, a flush or a compaction. {@code quorate.crash.cycles} and
 * {@code quorate.crash.seed} say how often, and when.
 */
@Tag("slow")
@Tag("full")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class KilledStoreIT {
    private static final int KILLS = Integer.getInteger("quorate.crash.cycles", 8);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final int KILLED = 137;
    private static final int MOST_WRITES = 400;

    private final SeededRandom random = new SeededRandom(SEED);
    private final Path today = Path.of(System.getProperty("quorate.jar"));
    private long acknowledged;
    private long startNs = TimeUnit.MILLISECONDS.toNanos(500);

    @TempDir
    private Path temp;

    @Test
    void shouldOpenWholeWhenItIsKilledAtRandomMoments() throws Exception {
        killInTurn(List.of(today));
    }

    @Test
    @EnabledIfSystemProperty(named = Release.BUILT, matches = ".+", disabledReason = "needs the releases")
    void shouldOpenWholeWhenItGoesToTheLastReleaseAndBackWithKills() throws Exception {
        killInTurn(List.of(today, Release.all().get(Release.all().size() - 1).jar()));
    }

    private void killInTurn(final List<Path> jars) throws Exception {
        System.out.println("seed " + SEED);
        int inStarts = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            final Path jar = jars.get(kill % jars.size());
            if (random.chance(0.2)) {
                stopCleanly(jar);
            }
            final long before = acknowledged;
            kill(jar, random.chance(0.3) ? 0 : 1 + random.below(MOST_WRITES));
            inStarts += acknowledged == before ? 1 : 0;
        }
        stopCleanly(today);
        System.out.println(KILLS + " kills, " + inStarts + " of them in a start; " + acknowledged + " writes");
    }

    private void stopCleanly(final Path jar) throws Exception {
        final Process process = launch(jar, 1 + random.below(MOST_WRITES));
        try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
            assertEnd(process, out, 0);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Without writes, the kill comes at any time within the duration of the last start. */
    private void kill(final Path jar, final int writes) throws Exception {
        final Process process = launch(jar, Integer.MAX_VALUE);
        try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
            out.readLine();
            final long fromNs = System.nanoTime();
            for (int write = 0; write < writes && readVersion(out); write++) {
                startNs = write == 0 ? System.nanoTime() - fromNs : startNs;
            }
            LockSupport.parkNanos(random.between(0, writes == 0 ? startNs : 1_000_000));
            // By its handle, so that its output stays open.
            process.toHandle().destroyForcibly();
            assertEnd(process, out, KILLED);
        } finally {
            process.destroyForcibly();
        }
    }

    private void assertEnd(final Process process, final BufferedReader out, final int exitCode) throws Exception {
        while (readVersion(out)) {
            // All that it has printed was acknowledged.
        }
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        assertEquals(exitCode, process.exitValue(), "seed " + SEED + ": " + Files.readString(temp.resolve("err")));
    }

    private boolean readVersion(final BufferedReader out) throws Exception {
        final String line = out.readLine();
        if (line != null && !line.equals(StoreWriter.OPENING)) {
            acknowledged = Long.parseLong(line);
        }
        return line != null;
    }

    private Process launch(final Path jar, final int writes) throws Exception {
        final Path tests = Path.of(StoreWriter.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Djava.io.tmpdir=" + temp,
                        "-cp",
                        jar + File.pathSeparator + tests,
                        StoreWriter.class.getName(),
                        temp.resolve("data").toString(),
                        Long.toString(acknowledged),
                        Integer.toString(writes))
                .redirectError(temp.resolve("err").toFile())
                .start();
    }
}

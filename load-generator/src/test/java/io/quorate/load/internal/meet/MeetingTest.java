package io.quorate.load.internal.meet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.internal.HostPort;
import io.quorate.testkit.internal.Ports;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("try") // who closes a meeting early has left it
class MeetingTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final Duration IMPATIENT = Duration.ofMillis(300);

    @TempDir
    private Path temp;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HostPort address = new HostPort("127.0.0.1", Ports.take());

    MeetingTest() throws IOException {}

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void shouldShareSeedStartAndResultsWhenAllCome() throws Exception {
        final Future<Meeting> third = join(3, 3, 33, "", PATIENT);
        final Future<Meeting> second = join(2, 3, 22, "", PATIENT);
        try (Meeting host = join(1, 3, 11, "", PATIENT).get();
                Meeting one = second.get();
                Meeting two = third.get()) {
            assertEquals(List.of(11L, 11L, 11L), List.of(host.seed(), one.seed(), two.seed()));
            final var starts = List.of(
                    threads.submit(() -> one.ready("id")),
                    threads.submit(() -> two.ready("id")),
                    threads.submit(() -> host.ready("id")));
            assertEquals(starts.get(0).get(), starts.get(1).get());
            assertEquals(starts.get(0).get(), starts.get(2).get());
            final Path results = Files.createDirectories(temp.resolve("own/hgrm"));
            Files.writeString(results.resolveSibling("run.json"), "{}");
            Files.writeString(results.resolve("a.hgrm"), "times");
            two.close();

            final Future<List<Path>> sent = threads.submit(() -> one.gather(temp.resolve("own"), temp));
            final List<Path> all = host.gather(temp.resolve("host"), temp.resolve("all"));

            assertEquals(List.of(), sent.get());
            assertEquals(List.of(temp.resolve("host"), temp.resolve("all/shard-2")), all, "the third has left");
            assertEquals("times", Files.readString(temp.resolve("all/shard-2/hgrm/a.hgrm")));
        }
    }

    @Test
    void shouldNotStartWhenAShardHasOtherOptions() throws Exception {
        final Future<Meeting> second = join(2, 2, 2, "", PATIENT);
        try (Meeting host = join(1, 2, 1, "", PATIENT).get();
                Meeting guest = second.get()) {
            final Future<?> refused = threads.submit(() -> guest.ready("other"));

            assertTrue(assertThrows(IOException.class, () -> host.ready("id"))
                    .getMessage()
                    .startsWith("shard 2 has other options"));
            assertTrue(causeOf(refused).contains("shard 2 has other options"));
        }
    }

    @Test
    void shouldNameWhoIsMissingWhenTimeIsUp() {
        assertEquals(
                "shards 2/3, 3/3 did not connect to " + address + " in time", causeOf(join(1, 3, 1, "", IMPATIENT)));
        assertTrue(causeOf(join(2, 3, 1, "", IMPATIENT)).startsWith("shard 1 does not listen at " + address));
    }

    @Test
    void shouldKeepStrangersOut() throws Exception {
        final Future<Meeting> host = join(1, 2, 1, "secret", PATIENT);

        assertTrue(causeOf(join(2, 2, 2, "guess", PATIENT)).endsWith("it has another QUORATE_MEET_TOKEN"));
        assertTrue(causeOf(join(3, 3, 2, "secret", PATIENT)).endsWith("it is shard 3/3, shard 1 waits for 2/2 to 2/2"));
        assertFalse(host.isDone());
        try (Meeting guest = join(2, 2, 2, "secret", PATIENT).get();
                Meeting joined = host.get()) {
            assertEquals(joined.seed(), guest.seed());
        }
    }

    @Test
    void shouldTakeNoFileFromOutsideTheFolder() throws Exception {
        for (final String name : new String[] {"../run.json", "/run.json", "a/b/c", "a/../../b", ".profile", "a\\b"}) {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            final ZipOutputStream zip = new ZipOutputStream(bytes);
            zip.putNextEntry(new ZipEntry(name));
            zip.finish();

            assertThrows(
                    IOException.class,
                    () -> FolderStream.read(new ByteArrayInputStream(bytes.toByteArray()), temp.resolve("in")),
                    name);
        }
        assertFalse(Files.exists(temp.resolve("in")));
    }

    private Future<Meeting> join(
            final int shard, final int shards, final long seed, final String token, final Duration patience) {
        final Handshake handshake = new Handshake(token, "1", shard, shards);
        return threads.submit(() -> shard == 1
                ? MeetingHost.open(address, handshake, seed, patience)
                : MeetingGuest.join(address, handshake, patience));
    }

    private static String causeOf(final Future<?> failing) {
        return String.valueOf(
                assertThrows(ExecutionException.class, failing::get).getCause().getMessage());
    }
}

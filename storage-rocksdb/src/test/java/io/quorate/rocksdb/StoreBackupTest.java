package io.quorate.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.node.StoreLabel;
import io.quorate.node.StoreReader;
import io.quorate.node.StoreRefusedException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Whoever copies, checks or reads a folder leaves nothing in it. So it may be another account's, or on read-only media. */
class StoreBackupTest {
    private final RocksEngines engines = new RocksEngines();

    @TempDir
    private Path temp;

    /** Content and time of the last change, which for a folder also shows files that came and went. */
    private static Map<String, String> stateOf(final Path folder) throws Exception {
        final Map<String, String> state = new TreeMap<>();
        for (final Map.Entry<String, String> file : Stores.contentOf(folder).entrySet()) {
            state.put(file.getKey(), Files.getLastModifiedTime(folder.resolve(file.getKey())) + file.getValue());
        }
        return state;
    }

    private void useInEveryWay(final Path folder, final Path backup) throws Exception {
        final Map<String, String> before = stateOf(folder);

        engines.backup(folder, backup);
        assertEquals(1, engines.check(folder, problem -> fail(problem)));
        try (StoreReader reader = engines.read(folder)) {
            reader.seek(new byte[0], (first, last, problem) -> fail(problem));
            assertNotNull(reader.next());
        }

        assertEquals(before, stateOf(folder));
    }

    @Test
    void shouldChangeNothingWhenAKilledStoreOrItsBackupIsCopiedCheckedAndRead() throws Exception {
        final Path killed = temp.resolve("killed");
        try (Stores store = Stores.open(temp.resolve("data"))) {
            store.store("k", "only in the log", 1);
            Stores.crashed(temp.resolve("data"), killed);
        }

        useInEveryWay(killed, temp.resolve("first"));
        useInEveryWay(temp.resolve("first"), temp.resolve("second"));

        assertEquals(
                engines.label(temp.resolve("first")).time(),
                engines.label(temp.resolve("second")).time());
        try (Stores store = Stores.open(temp.resolve("second"))) {
            assertEquals("only in the log", store.read("k"));
        }
    }

    @Test
    void shouldTellTheShortestGraceWhenStartsHadDifferentOnes() throws Exception {
        final Path data = temp.resolve("data");
        Stores.open(data).close();
        assertEquals(OptionalLong.empty(), engines.label(data).shortestGraceMs());
        Stores.open(data, Stores.CONFIG.withTombstoneGraceMs(60_000)).close();
        Stores.open(data, Stores.CONFIG.withTombstoneGraceMs(90_000)).close();

        engines.backup(data, temp.resolve("backup"));

        final StoreLabel label = engines.label(temp.resolve("backup"));
        assertEquals(OptionalLong.of(60_000), label.shortestGraceMs());
        assertEquals("a:1", label.member());
        assertTrue(label.isBackup() && label.isTimeExact());
    }

    @Test
    void shouldLeaveNoTargetWhenTheStoreCannotBeOpened() throws Exception {
        final Path data = temp.resolve("data");
        Stores.open(data).close();
        Files.delete(data.resolve("db/CURRENT"));

        assertThrows(StoreRefusedException.class, () -> engines.backup(data, temp.resolve("backup")));

        assertFalse(Files.exists(temp.resolve("backup")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no POSIX rights")
    void shouldSayWhatTheNodeMayNotWriteWhenAnotherAccountAsks() throws Exception {
        Files.writeString(temp.resolve("backup-1.request"), "/backup/1");

        BackupRequests.serve(temp, target -> {
            throw new AccessDeniedException(target.toString());
        });

        final Path answer = temp.resolve("backup-1.done");
        assertTrue(Files.readString(answer).contains("no permission for /backup/1: put the backup in a folder that"));
        assertTrue(Files.getPosixFilePermissions(answer).contains(PosixFilePermission.OTHERS_READ));
    }

    @Test
    void shouldAnswerOnceWhenARequestCannotBeRead() throws Exception {
        Files.write(temp.resolve("backup-1.request"), new byte[] {(byte) 0xff});

        BackupRequests.serve(temp, target -> fail("no target can be known"));

        try (Stream<Path> left = Files.list(temp)) {
            assertEquals(List.of(temp.resolve("backup-1.done")), left.toList());
        }
        assertTrue(Files.readString(temp.resolve("backup-1.done")).startsWith("the backup failed"));
    }
}

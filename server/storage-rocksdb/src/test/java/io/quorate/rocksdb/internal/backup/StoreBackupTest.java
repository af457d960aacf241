package io.quorate.rocksdb.internal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreReader;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.folder.StoreFolder;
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
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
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
        assertTrue(label.isBackup());
    }

    /** The fact of a store that is alone in its roster. */
    private static String stores(final String phase, final long startCount) {
        return "7 " + phase + " a:1 1 1 1 " + startCount + " 99 1";
    }

    private void assertRefused(final Path data, final Path target, final String reason) {
        final StoreRefusedException refusal =
                assertThrows(StoreRefusedException.class, () -> engines.backup(data, target));
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::getMessage);
    }

    @Test
    void shouldKnowNoExactTimeWhenTheNodeIsStopped() throws Exception {
        final Path data = temp.resolve("data");
        Stores.open(data).close();

        engines.backup(data, temp.resolve("backup"));

        assertFalse(engines.label(temp.resolve("backup")).isTimeExact());
    }

    @Test
    void shouldRefuseWhenTheRunningNodeHasNotVotedInThisStart() throws Exception {
        final Path data = temp.resolve("data");
        final Path backup = temp.resolve("backup");
        Stores.open(data).close();
        try (Stores store = Stores.open(data)) {
            store.engine.facts().remember("stores", stores("VOTED", 1));
            assertRefused(data, backup, "has no vote yet");
            assertThrows(StoreRefusedException.class, () -> BackupRequests.ask(data, backup));
            assertFalse(Files.exists(backup));

            store.engine.facts().remember("stores", stores("VOTED", 2));
            engines.backup(data, backup);
        }
        assertTrue(engines.label(backup).isTimeExact());
    }

    @Test
    void shouldStayCompleteAndKeepItsTimeWhenANodeHasOnlyWaitedOnABackup() throws Exception {
        final Path backup = temp.resolve("backup");
        try (Stores store = Stores.open(temp.resolve("data"))) {
            store.store("k", "v", 1);
            engines.backup(temp.resolve("data"), backup);
        }
        final StoreLabel before = engines.label(backup);

        try (Stores store = Stores.open(backup)) {
            store.engine.facts().remember("stores", stores("JOINING", 1));
        }

        final StoreLabel after = engines.label(backup);
        assertTrue(after.origin().isComplete() && after.isTimeExact());
        assertEquals(before.time(), after.time());
        assertRefused(backup, temp.resolve("second"), "has no vote yet");
    }

    @Test
    void shouldStayCompleteWhenANodeHasOnlyWaitedOnTheBackupOfAnEarlierRelease() throws Exception {
        final Path data = temp.resolve("data");
        final Path backup = temp.resolve("backup");
        Stores.open(data).close();
        engines.backup(data, backup);
        StoreFolder.identityOf(backup).remember("backup", null);
        StoreFolder.identityOf(backup).remember("members", null);

        try (Stores store = Stores.open(backup)) {
            store.engine.facts().remember("stores", stores("JOINING", 1));
        }

        assertTrue(engines.label(backup).origin().isComplete());
    }

    @Test
    void shouldLeaveAnotherBackupAloneWhenItHasTakenTheTarget() throws Exception {
        final Path data = temp.resolve("data");
        final Path backup = temp.resolve("backup");
        Stores.open(data).close();
        engines.backup(data, backup);
        final Map<String, String> before = Stores.contentOf(backup);

        assertRefused(data, temp.resolve("missing/../backup"), "a directory that does not exist");
        assertThrows(StoreRefusedException.class, () -> StoreBackup.fill(backup, () -> fail("it is another's")));

        assertEquals(before, Stores.contentOf(backup));
        assertFalse(Files.exists(temp.resolve("missing")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void shouldRefuseWhenTheTargetIsInsideTheFolder() throws Exception {
        final Path data = temp.resolve("data");
        Stores.open(data).close();
        final Path link = Files.createSymbolicLink(temp.resolve("link"), data.resolve("db"));

        assertRefused(data, data.resolve("backups/1"), " is inside ");
        assertRefused(data, link.resolve("1"), " is inside ");
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root gives files away")
    void shouldShareNoFileWhenTheStoreIsOfAnotherAccount() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
        }
        final Path sorted = Stores.newest(data, ".sst");
        Files.setAttribute(sorted, "unix:uid", 12_345);

        engines.backup(data, temp.resolve("backup"));

        assertFalse(Files.isSameFile(sorted, Stores.newest(temp.resolve("backup"), ".sst")));
    }

    @Test
    void shouldNameNoProcessWhenAReaderHoldsTheFolder() throws Exception {
        final Path data = temp.resolve("data");
        Stores.open(data).close();
        try (StoreFolder read = StoreFolder.openUnused(data)) {
            final StoreRefusedException refusal =
                    assertThrows(StoreRefusedException.class, () -> Stores.open(read.path()));

            assertTrue(String.valueOf(refusal.getMessage()).contains("a backup, check or restore"));
        }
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
        assertTrue(
                Files.readString(answer).contains("no permission for /backup/1: put the backup in a directory that"));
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

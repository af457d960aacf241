package io.quorate.rocksdb.internal.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.SyncMode;
import io.quorate.node.internal.StoreReader;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Folders;
import io.quorate.rocksdb.internal.database.LogSync;
import io.quorate.rocksdb.internal.database.WriteAheadLog;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store has all that it has acknowledged, or says that it has not. {@code quorate.proof.rounds} and {@code quorate.proof.seed} try more. */
@Timeout(3_600)
class StoreProofTest {
    private static final int ROUNDS = Integer.getInteger("quorate.proof.rounds", 1);
    private static final long SEED = Long.getLong("quorate.proof.seed", System.nanoTime());

    private final Map<String, String> acknowledged = new TreeMap<>();
    private long timestamp;
    private int copies;

    @TempDir
    private Path temp;

    /** How the node has ended. */
    enum End {
        STOPPED,
        KILLED,
        KILLED_AFTER_A_FLUSH,
        KILLED_IN_A_FLUSH,
        BACKED_UP
    }

    private Path storeThatEnded(final End end, final SyncMode sync) throws Exception {
        acknowledged.clear();
        final Path data = newPath();
        try (Stores store = Stores.open(data, sync)) {
            // With compactions, a crash would not leave the same files twice.
            store.database().setCompacting(false);
            for (int table = 0; table < 3; table++) {
                write(store, 10 * table);
                store.database().flush();
            }
            write(store, 30);
            switch (end) {
                case STOPPED -> {
                    return data;
                }
                case BACKED_UP -> {
                    final Path backup = newPath();
                    new RocksEngines().backup(data, backup);
                    return backup;
                }
                case KILLED_AFTER_A_FLUSH -> store.database().flush();
                case KILLED_IN_A_FLUSH -> {
                    return killedInAFlush(store, data);
                }
                default -> assertEquals(End.KILLED, end);
            }
            return copyOf(data);
        }
    }

    /** The next log has writes, and the manifest does not name the new table file yet. */
    private Path killedInAFlush(final Stores store, final Path data) throws Exception {
        final Path before = copyOf(data);
        store.database().flush();
        write(store, 40);
        final Path killed = copyOf(data);
        for (final Path file : List.of(Stores.newest(before, ".log"), manifestOf(before))) {
            Files.write(killed.resolve(before.relativize(file)), Files.readAllBytes(file));
        }
        return killed;
    }

    /** Half of the keys are new, and half replace earlier values. */
    private void write(final Stores store, final int firstKey) throws Exception {
        for (int key = firstKey; key < firstKey + 20; key++) {
            timestamp++;
            store.store("key-" + key, "value-" + timestamp, timestamp);
            acknowledged.put("key-" + key, "value-" + timestamp);
        }
    }

    private Path newPath() {
        copies++;
        return temp.resolve("store-" + copies);
    }

    private Path copyOf(final Path folder) throws IOException {
        return Stores.crashed(folder, newPath());
    }

    private static Path manifestOf(final Path folder) throws IOException {
        return Manifest.find(folder.resolve("db"));
    }

    private static void cut(final Path file, final long size) throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) size));
    }

    /** Every start creates the lock file, if there is none. */
    private static Map<String, String> dataOf(final Path folder) throws IOException {
        final Map<String, String> content = Stores.contentOf(folder);
        content.remove(FolderLock.FILE);
        return content;
    }

    private static List<String> problemsOf(final Path folder) throws IOException {
        final List<String> problems = new ArrayList<>();
        new RocksEngines().check(folder, problems::add);
        return problems;
    }

    private void assertWhole(final Path folder) throws Exception {
        assertEquals(List.of(), problemsOf(folder));
        try (Stores store = Stores.open(folder)) {
            for (final Map.Entry<String, String> entry : acknowledged.entrySet()) {
                assertEquals(entry.getValue(), store.read(entry.getKey()));
            }
        }
    }

    private void assertRefused(final Path folder, final String reason) throws IOException {
        final Map<String, String> before = dataOf(folder);

        final String said = assertThrows(StoreRefusedException.class, () -> Stores.open(folder))
                .getMessage();

        assertTrue(said.contains(reason), said);
        assertFalse(problemsOf(folder).isEmpty());
        assertThrows(StoreRefusedException.class, () -> new RocksEngines().backup(folder, newPath()));
        assertEquals(before, dataOf(folder));
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerNoKeyWronglyWhenAnyFileIsDeletedCutOrFlipped(final End end) throws Exception {
        System.out.println("seed " + SEED);
        final SeededRandom random = new SeededRandom(SEED).split(end.name());
        final Path whole = storeThatEnded(end, SyncMode.ALWAYS);
        assertWhole(copyOf(whole));
        final List<Path> files;
        try (Stream<Path> all = Files.walk(whole)) {
            files = all.filter(Files::isRegularFile)
                    .sorted()
                    .map(whole::relativize)
                    .toList();
        }
        final Path newestLog = end == End.KILLED || end == End.KILLED_IN_A_FLUSH
                ? whole.relativize(Stores.newest(whole, ".log"))
                : Path.of("none");
        for (final Path name : files) {
            final int size = name.toString().endsWith(".log")
                    ? Stores.endOfWrites(whole.resolve(name))
                    : (int) Files.size(whole.resolve(name));
            judge(whole, name, "deleted", Files::delete);
            judge(whole, name, "emptied", file -> cut(file, 0));
            for (int round = 0; round < ROUNDS && size > 0; round++) {
                // A tail that is cut off, or a last write that is damaged, looks like the work of the crash.
                final boolean hasTail = name.equals(newestLog);
                final int cutAt = random.below(hasTail ? 20 : size);
                judge(whole, name, "cut at " + cutAt, file -> cut(file, cutAt));
                final int flipAt = random.below(hasTail ? size - 200 : size);
                final int bit = random.below(Byte.SIZE);
                judge(whole, name, "bit " + bit + " flipped at " + flipAt, file -> Stores.flip(file, flipAt, bit));
            }
        }
    }

    private interface Harm {
        void hit(Path file) throws IOException;
    }

    private void judge(final Path whole, final Path name, final String how, final Harm harm) throws Exception {
        final String what = "seed " + SEED + ", " + name + " " + how;
        final Path harmed = copyOf(whole);
        harm.hit(harmed.resolve(name));
        final Map<String, String> before = dataOf(harmed);
        try (Stores store = Stores.open(harmed)) {
            for (final Map.Entry<String, String> entry : acknowledged.entrySet()) {
                final String found = store.read(entry.getKey());
                if (!found.equals(entry.getValue())) {
                    assertTrue(found.contains("cannot be read"), () -> what + ": " + entry + " is " + found);
                    assertTrue(store.node.condition().isDamaged(), what);
                }
            }
        } catch (final StoreRefusedException e) {
            assertEquals(before, dataOf(harmed), what);
            assertTrue(e.getMessage().matches(".*(empty directory|start the version).*"), what + ": " + e);
            if (!name.endsWith(StoreIdentity.FILE)) {
                assertFalse(problemsOf(harmed).isEmpty(), what);
                final List<String> losses = new ArrayList<>();
                salvage(harmed, losses);
                assertFalse(losses.isEmpty(), what);
            }
        }
        Folders.deleteAll(harmed);
    }

    private static Map<String, String> salvage(final Path folder, final List<String> losses) throws IOException {
        final Map<String, String> left = new TreeMap<>();
        try (StoreReader reader = new RocksEngines().read(folder)) {
            reader.seek(new byte[0], (first, last, problem) -> losses.add(problem));
            for (PeerEntry entry = reader.next(); entry != null; entry = reader.next()) {
                left.put(
                        new String(entry.key(), StandardCharsets.UTF_8),
                        new String(entry.value(), StandardCharsets.UTF_8));
            }
        }
        return left;
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseOrHaveEverythingWhenTheManifestLosesWholeEdits(final End end) throws Exception {
        final Path whole = storeThatEnded(end, SyncMode.ALWAYS);
        for (final int size : fragmentsOf(manifestOf(whole))) {
            judge(whole, whole.relativize(manifestOf(whole)), "cut at " + size, file -> cut(file, size));
        }
    }

    /** Where the whole fragments of a file's first block begin. */
    private static List<Integer> fragmentsOf(final Path file) throws IOException {
        final ByteBuffer block = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        final List<Integer> starts = new ArrayList<>();
        int at = 0;
        while (WriteAheadLog.isWhole(block, at)) {
            starts.add(at);
            at += WriteAheadLog.HEADER_BYTES + WriteAheadLog.lengthOf(block, at);
        }
        assertFalse(starts.isEmpty(), file.toString());
        return starts;
    }

    private static void setType(final Path file, final int fragmentAt, final int type) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {(byte) type}), fragmentAt + WriteAheadLog.TYPE_AT);
        }
    }

    /** Each of these types belongs to recycled logs, and sends RocksDB into an endless loop that no interrupt ends. */
    @ParameterizedTest
    @ValueSource(ints = {5, 11, 131})
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRefuseOrHaveEverythingWhenDamageGivesAFragmentTheTypeOfARecycledLog(final int type) throws Exception {
        final Path whole = storeThatEnded(End.KILLED_IN_A_FLUSH, SyncMode.ALWAYS);
        final List<Path> files = new ArrayList<>(LogSync.logsOf(whole.resolve("db")));
        files.add(manifestOf(whole));
        for (final Path damaged : files) {
            final List<Integer> fragments = fragmentsOf(damaged);
            // Damage in the last write of the newest log looks like the work of the crash.
            final int last = fragments.size() - (damaged.equals(Stores.newest(whole, ".log")) ? 2 : 1);
            for (final int at : List.of(0, fragments.get(1), fragments.get(last))) {
                judge(whole, whole.relativize(damaged), "type " + type + " at " + at, file -> setType(file, at, type));
            }
        }
    }

    /** Another release of RocksDB may have further types of recycled logs. */
    @Test
    @Tag("slow")
    @Tag("full")
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRefuseOrHaveEverythingWhenDamageGivesAFragmentAnyType() throws Exception {
        final Path whole = storeThatEnded(End.KILLED, SyncMode.ALWAYS);
        final Path log = Stores.newest(whole, ".log");
        final int at = fragmentsOf(log).get(1);
        for (final int type : IntStream.range(0, 256).toArray()) {
            judge(whole, whole.relativize(log), "type " + type, file -> setType(file, at, type));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldOpenWhenACrashHasLeftTheTypeOfARecycledLogBehindTheLastWrite(final boolean syncs) throws Exception {
        final Path whole = storeThatEnded(End.KILLED, syncs ? SyncMode.ALWAYS : SyncMode.NONE);
        for (final Path torn : List.of(Stores.newest(whole, ".log"), manifestOf(whole))) {
            // RocksDB skips the zeros, and goes on in the next block.
            for (final int at : List.of(Stores.endOfWrites(torn), 2 * WriteAheadLog.BLOCK_BYTES)) {
                final Path killed = copyOf(whole);
                setType(killed.resolve(whole.relativize(torn)), at, 5);

                assertWhole(killed);
                assertWhole(killed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldOpenWhenACrashHasTornTheEditOfAFlush(final boolean syncs) throws Exception {
        final Path data = newPath();
        final Path before;
        final byte[] edits;
        try (Stores store = Stores.open(data, syncs ? SyncMode.ALWAYS : SyncMode.NONE)) {
            write(store, 0);
            before = copyOf(data);
            store.database().flush();
            edits = Files.readAllBytes(manifestOf(data));
        }
        final int from = (int) Files.size(manifestOf(before));
        final byte[] withoutStart = edits.clone();
        Arrays.fill(withoutStart, from, from + 20, (byte) 0);
        final byte[] withoutEnd = edits.clone();
        Arrays.fill(withoutEnd, from + 20, edits.length, (byte) 0);
        for (final byte[] torn : List.of(Arrays.copyOf(edits, from + 20), withoutStart, withoutEnd)) {
            final Path killed = copyOf(before);
            Files.write(manifestOf(killed), torn);

            assertWhole(killed);
            assertWhole(killed);
        }
    }

    @Test
    void shouldRefuseWhenTheLastFlushOfAStoreThatNeverSyncsIsCutFromTheManifest() throws Exception {
        final Path killed = storeThatEnded(End.KILLED_AFTER_A_FLUSH, SyncMode.NONE);
        final byte[] edits = Files.readAllBytes(manifestOf(killed));
        Arrays.fill(edits, edits.length - 100, edits.length, (byte) 0);
        Files.write(manifestOf(killed), edits);

        assertRefused(killed, manifestOf(killed) + " is damaged at byte");
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "BACKED_UP"})
    void shouldNeedNoLogWhenTheStoreWasStoppedOrIsABackup(final End end) throws Exception {
        final Path folder = storeThatEnded(end, SyncMode.ALWAYS);
        for (final Path log : LogSync.logsOf(folder.resolve("db"))) {
            Files.delete(log);
        }

        assertWhole(folder);
    }

    @Test
    void shouldRefuseWhenAnOlderBackupHasNoLogAndADamagedManifest() throws Exception {
        final Path backup = storeThatEnded(End.BACKED_UP, SyncMode.ALWAYS);
        StoreIdentity.read(backup).remember("reached", null);
        for (final Path log : LogSync.logsOf(backup.resolve("db"))) {
            Files.delete(log);
        }
        assertWhole(copyOf(backup));

        cut(manifestOf(backup), Files.size(manifestOf(backup)) - 50);

        assertRefused(backup, manifestOf(backup) + " is damaged at byte");
    }

    @Test
    void shouldStillReadEveryKeyWhenOnlyTheNameOfTheManifestIsLost() throws Exception {
        final Path killed = storeThatEnded(End.KILLED, SyncMode.ALWAYS);

        Files.delete(killed.resolve("db/CURRENT"));

        assertRefused(killed, "CURRENT is missing");
        assertEquals(acknowledged, salvage(killed, new ArrayList<>()));
    }

    @Test
    void shouldNeedItsLogWhenAReleaseThatKeepsUnknownFactsHasRunSinceTheCleanStop() throws Exception {
        final Path data = storeThatEnded(End.STOPPED, SyncMode.ALWAYS);
        final String noted = StoreIdentity.read(data).recall("reached");
        final Path killed;
        try (Stores store = Stores.open(data)) {
            store.database().flush();
            write(store, 50);
            killed = copyOf(data);
        }
        StoreIdentity.read(killed).remember("reached", noted);
        assertWhole(copyOf(killed));

        Files.delete(Stores.newest(killed, ".log"));

        assertRefused(killed, "the *.log files in");
    }

    @Test
    void shouldOpenWhenASecondCrashHasLeftAnObsoleteLogWithPadding() throws Exception {
        final Path data = newPath();
        final Path first;
        try (Stores store = Stores.open(data)) {
            write(store, 0);
            first = copyOf(data);
            store.database().flush();
            write(store, 10);
        }
        final Path killed;
        try (Stores store = Stores.open(data)) {
            write(store, 20);
            killed = copyOf(data);
        }
        final Path obsolete = Stores.newest(first, ".log");
        Files.copy(obsolete, killed.resolve(first.relativize(obsolete)));

        assertWhole(killed);
    }

    @Test
    void shouldRefuseButStillReadTheRestWhenATableFileBehindTheFirstSixteenIsLost() throws Exception {
        final Path data = newPath();
        try (Stores store = Stores.open(data)) {
            store.database().setCompacting(false);
            for (int table = 0; table < 20; table++) {
                store.store("key-" + table, "value", 1);
                acknowledged.put("key-" + table, "value");
                store.database().flush();
            }
        }
        final List<TableFile> tables = Catalog.read(data.resolve("db")).tables();
        for (final TableFile table : List.of(tables.get(0), tables.get(tables.size() - 1))) {
            final Path harmed = copyOf(data);
            Files.delete(harmed.resolve("db").resolve(table.name()));
            assertRefused(harmed, table.name() + " is missing");
            final Map<String, String> before = dataOf(harmed);
            final List<String> losses = new ArrayList<>();

            assertEquals(19, salvage(harmed, losses).size());

            assertEquals(1, losses.size(), losses::toString);
            assertEquals(before, dataOf(harmed));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "CURRENT", "MANIFEST"})
    @Tag("slow")
    @Tag("full")
    void shouldReportDamageUntilItIsPutBackWhenARunningStoreLosesAFile(final String name) throws Exception {
        final Path data = newPath();
        try (Stores store = Stores.open(data)) {
            store.database().setCompacting(false);
            write(store, 0);
            store.database().flush();
            final Path file = name.equals("MANIFEST") ? manifestOf(data) : Stores.newest(data, name);

            Files.move(file, temp.resolve("aside"));

            Poll.until(
                    "the loss is found",
                    () -> String.valueOf(store.engine.condition().damage()).startsWith(file + " is missing"));
            Files.move(temp.resolve("aside"), file);
            Poll.until("the store is whole", () -> store.engine.condition().damage() == null);
            assertNull(store.engine.condition().stall());
        }
        assertWhole(data);
    }
}

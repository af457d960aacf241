package io.quorate.rocksdb.internal.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Which folders a node takes, and what it says about the others. */
class StoreFolderTest {
    @TempDir
    private Path temp;

    private Path data() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
        }
        return data;
    }

    private static void assertRefused(final Path folder, final NodeConfig config, final String reason)
            throws IOException {
        final Map<String, String> before = Stores.contentOf(folder);

        final StoreRefusedException refusal =
                assertThrows(StoreRefusedException.class, () -> Stores.open(folder, config));

        assertTrue(refusal.getMessage().contains(folder.toString()), refusal::getMessage);
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
        assertEquals(before, Stores.contentOf(folder), "the directory was changed");
    }

    @Test
    void shouldRefuseTheFolderOfAnotherNode() throws Exception {
        final Path data = data();
        final List<NodeDescriptor> members = Stores.CONFIG.members();

        assertRefused(data, NodeConfig.of("b:1", members), "holds the data of member a:1, not of b:1");
        final RingConfig murmur = RingConfig.DEFAULT.withHash(KeyHash.MURMUR3_32);
        assertRefused(data, Stores.CONFIG.withPlacement(murmur, false), "places keys by xxh3-64, not by murmur3-32");
        final NodeConfig other = NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"), NodeDescriptor.of("c:1")));
        assertRefused(data, other, "epoch=1 of this store was another ring");

        try (Stores store = Stores.open(data, other.withEpoch(2))) {
            assertEquals("v", store.read("k"));
        }
        assertRefused(data, Stores.CONFIG, "epoch=1 is older than epoch 2");
    }

    @Test
    void shouldRefuseAFolderInUse() throws Exception {
        final Path data = data();
        try (Stores store = Stores.open(data)) {
            for (int i = 0; i < 2; i++) {
                final StoreRefusedException refusal =
                        assertThrows(StoreRefusedException.class, () -> Stores.open(data));
                assertTrue(refusal.getMessage().contains("in use"), refusal::getMessage);
            }
            assertEquals("v", store.read("k"));
        }
        Stores.open(data).close();
    }

    @Test
    void shouldRefuseWhatIsNoStore() throws Exception {
        final Path foreign = Files.createDirectory(temp.resolve("foreign"));
        Files.writeString(foreign.resolve("letter.txt"), "Dear Ada");
        assertRefused(foreign, Stores.CONFIG, "has files, but no store.properties");
        assertRefused(foreign.resolve("letter.txt"), Stores.CONFIG, "is a file");
    }

    @Test
    void shouldRefuseAnIdentityThatWasChanged() throws Exception {
        final Path data = data();
        final Path identity = data.resolve("store.properties");
        final String text = Files.readString(identity);

        Files.writeString(identity, text.replace("boots=1", "boots=9"));
        assertRefused(data, Stores.CONFIG, "is damaged or was edited");
        Files.writeString(identity, text.replace("format=1", "format=3"));
        assertRefused(data, Stores.CONFIG, "has format 3, this version of Quorate reads format 2");
        Files.writeString(identity, "");
        assertRefused(data, Stores.CONFIG, "is damaged or was edited");
        Files.delete(identity);
        assertRefused(data, Stores.CONFIG, "has files, but no store.properties");
        Files.writeString(identity, text);
        Stores.open(data).close();
    }

    @Test
    void shouldNotTakeLostFilesForAnEmptyStore() throws Exception {
        final Path data = data();
        final Path current = data.resolve("db/CURRENT");
        final byte[] content = Files.readAllBytes(current);
        Files.delete(current);
        assertThrows(StoreRefusedException.class, () -> Stores.open(data));
        Files.write(current, content);

        final Path sorted = Stores.newest(data, ".sst");
        Files.move(sorted, temp.resolve("kept.sst"));
        final Map<String, String> before = Stores.contentOf(data);
        final StoreRefusedException refusal = assertThrows(StoreRefusedException.class, () -> Stores.open(data));
        final Map<String, String> after = Stores.contentOf(data);
        assertEquals(before, after);
        assertTrue(refusal.getMessage().contains(sorted.getFileName().toString()), refusal::getMessage);
        Files.move(temp.resolve("kept.sst"), sorted);
        try (Stores store = Stores.open(data)) {
            assertEquals("v", store.read("k"));
        }
    }

    @Test
    void shouldNotCallAFullDiskDamaged() {
        final Status full = new Status(Status.Code.IOError, Status.SubCode.NoSpace, "While appending to file");

        final IOException failure = StoreErrors.cannotUse(temp, new RocksDBException("No space left", full));

        assertFalse(failure instanceof StoreRefusedException);
        assertEquals(
                "the disk of " + temp + " is full: free some space, then start the node again", failure.getMessage());
    }

    @Test
    void shouldNotAdviseAnEmptyFolderWhenAFileBelongsToAnotherUser() {
        final IOException failure = StoreErrors.cannotUse(
                temp, new RocksDBException("While open a file for random read: 000009.sst: Permission denied"));

        assertFalse(failure instanceof StoreRefusedException);
        assertTrue(String.valueOf(failure.getMessage()).contains("check the owner"));
    }

    @Test
    void shouldRefuseADatabaseThatIsOlderThanItsIdentity() throws Exception {
        final Path data = data();
        final Path old = Stores.crashed(data.resolve("db"), temp.resolve("old"));
        Stores.open(data).close();
        Files.move(data.resolve("db"), temp.resolve("new"));
        Files.move(old, data.resolve("db"));

        final StoreRefusedException refusal = assertThrows(StoreRefusedException.class, () -> Stores.open(data));

        assertTrue(refusal.getMessage().contains("is from start 1 of the node, older"), refusal::getMessage);
        final List<String> problems = new ArrayList<>();
        new RocksEngines().check(data, problems::add);
        assertEquals(1, problems.size(), problems::toString);
    }

    @Test
    void shouldBeginAgainWhenTheFirstStartWasKilled() throws Exception {
        final Path data = temp.resolve("data");
        Files.createDirectory(data);
        Files.createFile(data.resolve("lock"));
        Files.createDirectory(data.resolve("lost+found"));
        Files.writeString(data.resolve("store.properties.next"), "# half a fi");
        final Path killed = temp.resolve("killed");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
            Stores.crashed(data, killed);
        }
        // Without its last log and without the count of its first start, it is what a kill in the first start leaves.
        final StoreIdentity identity = StoreIdentity.read(killed);
        identity.countBoot(0, 0, true);
        Files.delete(killed.resolve("db/CURRENT"));

        try (Stores store = Stores.open(killed)) {
            assertEquals("absent", store.read("k"));
            assertEquals(identity.store().getMostSignificantBits(), store.engine.incarnationHigh());
            assertEquals(1, store.engine.facts().bootCount());
        }
    }

    @Test
    void shouldKeepOthersFromReading() throws Exception {
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data().resolve("db"))));
    }

    @Test
    void shouldBackUpWhileTheNodeRunsAndWhileItDoesNot() throws Exception {
        final Path data = temp.resolve("data");
        final Path online = temp.resolve("online");
        final Path offline = temp.resolve("offline");
        final long high;
        Stores.open(data).close();
        try (Stores store = Stores.open(data)) {
            high = store.engine.incarnationHigh();
            store.engine.facts().remember("voted", "yes");
            store.store("k", "before", 1);
            new RocksEngines().backup(data, online);
            store.store("k", "after", 2);
            assertThrows(StoreRefusedException.class, () -> new RocksEngines().backup(data, online));
        }
        new RocksEngines().backup(data, offline);

        for (int seed = 2; seed < 4; seed++) {
            try (Stores store = Stores.openWithSeed(seed == 2 ? online : offline, seed)) {
                assertEquals(seed == 2 ? "before" : "after", store.read("k"));
                assertNotEquals(high, store.engine.incarnationHigh());
                assertEquals(null, store.engine.facts().recall("voted"));
                assertEquals(1, store.engine.facts().bootCount());
                assertEquals(1, store.engine.entryCount());
            }
        }
        assertThrows(StoreRefusedException.class, () -> new RocksEngines().backup(temp, temp.resolve("x")));
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", ".log", "CURRENT"})
    void shouldChangeNothingWhenAFileIsMissing(final String end) throws Exception {
        final Path data = temp.resolve("data");
        final Path crashed = temp.resolve("crashed");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
            Stores.crashed(data, crashed);
        }
        // After a clean stop, the log is empty.
        final Path folder = end.equals(".log") ? crashed : data;
        Files.delete(Stores.newest(folder, end));
        final Map<String, String> before = Stores.contentOf(folder);

        assertThrows(StoreRefusedException.class, () -> Stores.open(folder));

        assertEquals(before, Stores.contentOf(folder));
    }

    @Test
    void shouldRaiseItsFormatOnlyWhenItGetsARecordOfAnAtomicKey() throws Exception {
        final Path data = data();
        final Path identity = data.resolve("store.properties");
        final byte[] promise = AtomicNames.promiseOf(Stores.bytes("k"));
        final Path crashed;
        try (Stores store = Stores.open(data)) {
            store.store("plain", "value", 5);
            assertTrue(Files.readAllLines(identity).contains("format=1"), "older releases still open it");
            assertFalse(store.engine.mayHaveAtomicKeys());

            final Object answer = store.ask(TestRequest.of(
                    ReplicaRequest.PREPARE,
                    Stores.bytes("k"),
                    new byte[0],
                    new Version(HybridLogicalClock.of(new FakeEnv().wallMs(), 0), 0)));
            assertInstanceOf(TestReply.class, answer, answer::toString);
            crashed = Stores.crashed(data, temp.resolve("crashed"));
        }

        try (Stores store = Stores.open(crashed)) {
            assertEquals("value", store.read("plain"));
            assertTrue(store.engine.mayHaveAtomicKeys());
            assertNotEquals(
                    TestReply.ABSENT,
                    assertInstanceOf(TestReply.class, store.ask(TestRequest.read(promise)))
                            .result());
        }
        assertTrue(Files.readAllLines(crashed.resolve("store.properties")).contains("format=2"));
    }
}

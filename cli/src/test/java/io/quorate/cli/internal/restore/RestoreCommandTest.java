package io.quorate.cli.internal.restore;

import static io.quorate.cli.internal.restore.TestRecords.many;
import static io.quorate.cli.internal.restore.TestRecords.tombstone;
import static io.quorate.cli.internal.restore.TestRecords.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.time.SystemEnv;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each refusal writes nothing, and its advice leads to the right records. */
@Timeout(120)
@Tag("slow")
class RestoreCommandTest {
    private static final List<PeerEntry> RECORDS = many("k", 300);
    private static final String AGAIN = "--accept-mixed-data";
    private static final String KEY = "000102030405060708090a0b0c0d0e0f";

    @TempDir
    private Path temp;

    private MemoryCluster cluster;
    private int folderCount;

    @BeforeEach
    void start() throws IOException {
        cluster = new MemoryCluster(4);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<NodeDescriptor> members(final String prefix, final int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> NodeDescriptor.of(prefix + i + ":1"))
                .toList();
    }

    private static NodeConfig config(final List<NodeDescriptor> members, final int number) {
        return NodeConfig.of(members.get(number).name(), members)
                .withTombstoneGraceMs(Duration.ofDays(10).toMillis());
    }

    private static NodeConfig ofThree(final int number) {
        return config(members("m", 3), number);
    }

    private static List<PeerEntry> owned(final NodeConfig config, final List<PeerEntry> records) {
        return TestRecords.ownedBy(
                RingSnapshot.of(config.ringState(0), config.placement()), config.selfName(), records);
    }

    private static List<PeerEntry> plus(final List<PeerEntry> records, final PeerEntry... more) {
        return Stream.concat(records.stream(), Stream.of(more)).toList();
    }

    /** The backup that a member has made some days ago of these records. */
    private String backup(final NodeConfig config, final List<PeerEntry> records, final int daysAgo) throws Exception {
        final Path data = temp.resolve("data-" + folderCount);
        final Path backup = temp.resolve("backup-" + folderCount++);
        final DiskOptions options = new DiskOptions(SyncMode.NONE, DiskOptions.LEAST_MEMORY_BYTES, problem -> {});
        final SystemEnv env = new SystemEnv("test");
        try (StorageNode node = new StorageNode(config, DiskEngines.find().open(data, config, options, env), env)) {
            TestRecords.plant(node, records);
        }
        DiskEngines.find().backup(data, backup);
        return rewritten(backup.toString(), lines -> lines.add("fact.backup-time-ms=" + TestRecords.msOf(daysAgo)));
    }

    private String backup(final NodeConfig config, final List<PeerEntry> records) throws Exception {
        return backup(config, owned(config, records), 0);
    }

    private static List<Path> filesIn(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Changes the lines of a backup's identity, and protects them again. */
    private static String rewritten(final String backup, final Consumer<List<String>> change) throws IOException {
        final Path file = Path.of(backup, "store.properties");
        final List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.removeIf(line -> line.startsWith("checksum="));
        change.accept(lines);
        final String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        final CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        Files.writeString(file, text + "checksum=" + Long.toHexString(crc.getValue()) + "\n");
        return backup;
    }

    /** As the release wrote it whose backups know only the fingerprint of their ring. */
    private static String withoutMembers(final String backup) throws IOException {
        return rewritten(
                backup,
                lines -> lines.removeIf(line ->
                        line.startsWith("shortest-") || (line.startsWith("fact.") && !line.startsWith("fact.ring="))));
    }

    private Cli.Result run(final Consumer<String> progress, final MemoryCluster into, final String... args) {
        return Cli.run(
                progress,
                Stream.concat(
                                Stream.of("cluster", "restore", into.target(), "--checkpoint=" + checkpoint()),
                                Stream.of(args))
                        .toArray(String[]::new));
    }

    private Path checkpoint() {
        return temp.resolve("checkpoint");
    }

    private Cli.Result restore(final String... args) {
        final Cli.Result result = run(line -> {}, cluster, args);
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        assertFalse(Files.exists(checkpoint()));
        return result;
    }

    private Cli.Result refused(final int exitCode, final String advice, final String... args) {
        final Cli.Result result = run(line -> {}, cluster, args);
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue(result.err().contains(advice), result::toString);
        cluster.assertHolds(List.of());
        return result;
    }

    private static void assertSays(final Cli.Result result, final String text) {
        assertTrue((result.out() + result.err()).contains(text), result::toString);
    }

    @Test
    void shouldRestoreTheHighestVersionsWhenTheMissingBackupIsAdded() throws Exception {
        final String first = backup(ofThree(0), plus(RECORDS, value("changed", 3), value("deleted", 3)));
        final String second = backup(ofThree(1), plus(RECORDS, value("changed", 2), tombstone("deleted", 2)));

        final Cli.Result gaps = refused(ExitCode.USAGE, "add the data of more of the members [m1:1, m2:1]", first);
        assertSays(gaps, "100% of the ring is covered 1 time, in 1 range: may lack acknowledged writes");
        refused(ExitCode.USAGE, "less than 3 times", first, second, "--from-write-quorum=1");
        refused(ExitCode.USAGE, "is named twice", first, first + "/.");
        assertSays(restore("--dry-run", first, second), "0000000000000000-ffffffffffffffff 2 times");
        cluster.assertHolds(List.of());

        assertSays(restore(first, second), "to restore: 271 values and 31 tombstones");

        cluster.assertHolds(plus(RECORDS, value("changed", 2), tombstone("deleted", 2)));
    }

    @Test
    void shouldRestoreOnlyWhatAMemberOwnedWhenTheLossIsAccepted() throws Exception {
        final NodeConfig config = config(members("m", 5), 0);
        // It still has the keys that a change of members has given to others.
        final String backup = backup(config, RECORDS, 0);
        assertSays(refused(ExitCode.USAGE, "or add --accept-loss", backup), "covered 0 times");

        assertSays(restore("--accept-loss", backup), "that members no longer owned");

        cluster.assertHolds(owned(config, RECORDS));
    }

    @Test
    void shouldRestoreWhenAnIncompleteBackupIsLeftOutOrAccepted() throws Exception {
        final String first = backup(ofThree(0), RECORDS);
        final String second = backup(ofThree(1), RECORDS);
        final String incomplete = rewritten(
                backup(ofThree(2), List.of(value("extra", 1))),
                lines -> lines.replaceAll(line -> line.replace("backup=complete", "backup=incomplete")));
        assertSays(Cli.run("node", "check", "--data=" + incomplete), "epoch 1, 3 members, incomplete");
        assertSays(Cli.run("node", "check", "--data=" + first), "epoch 1, 3 members, complete");
        refused(ExitCode.USAGE, "leave these backups out, or add --accept-loss", first, second, incomplete);

        restore(first, second);
        cluster.assertHolds(RECORDS);
        assertSays(restore(AGAIN, "--accept-loss", first, second, incomplete), "covered 2 times");
        cluster.assertHolds(plus(RECORDS, value("extra", 1)));
    }

    @Test
    void shouldRestoreClustersWithDifferentHashesWhenTheyMayBeMixedAndTheKeyIsGiven() throws Exception {
        final RingConfig keyed =
                RingConfig.DEFAULT.withHash(KeyHash.keyed(HexFormat.of().parseHex(KEY)));
        final String one = backup(config(members("a", 1), 0), RECORDS);
        final String other = backup(config(members("b", 1), 0).withPlacement(keyed, false), List.of(value("b", 1)));
        final String key = "--hash-key-file=" + Files.writeString(temp.resolve("key"), KEY);
        refused(ExitCode.USAGE, "add --hash-key-file with that key", one, other);
        refused(ExitCode.USAGE, "name only those of one, or add --mix-clusters", key, one, other);

        restore(key, one);
        cluster.assertHolds(RECORDS);
        restore(AGAIN, key, "--mix-clusters", one, other);
        cluster.assertHolds(plus(RECORDS, value("b", 1)));
    }

    @Test
    void shouldBringNoDeletedKeyBackWhenBackupsAreOlderThanItsTombstone() throws Exception {
        final String old = backup(ofThree(0), plus(RECORDS, value("deleted", 50)), 30);
        final String second = backup(ofThree(1), RECORDS, 0);
        final String third = backup(ofThree(2), RECORDS, 0);
        refused(ExitCode.USAGE, "newer backups lack 1 key of older ones", old, second);

        assertSays(restore(old, second, third), "left out: 1 key deleted since the older backups");
        restore(AGAIN, "--doubtful-keys=drop", old, second);
        cluster.assertHolds(RECORDS);
        restore(AGAIN, "--doubtful-keys=keep", old, second);
        cluster.assertHolds(plus(RECORDS, value("deleted", 50)));
    }

    @Test
    void shouldRestoreBackupsWithoutMembersWhenTheRightOnesAreNamed() throws Exception {
        final List<NodeDescriptor> members = new ArrayList<>(members("m", 4));
        members.set(3, members.get(3).withWeight(2).withZone("rack-2"));
        final String first = withoutMembers(backup(config(members, 0), RECORDS));
        final String second = withoutMembers(backup(config(members, 1), RECORDS));
        final String third = withoutMembers(backup(config(members, 2), RECORDS));
        refused(ExitCode.USAGE, "add --from-members with all members of epoch 1", first, second, third);
        refused(ExitCode.USAGE, "no known list", "--from-members=m0:1,m1:1,m2:1,m3:1", first, second, third);

        restore("--from-members=m0:1,m1:1,m2:1,m3:1=2@rack-2", first, second, third);

        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldFindTheMembersItselfWhenThereIsABackupOfEach() throws Exception {
        final List<NodeDescriptor> two = members("m", 2);

        restore(withoutMembers(backup(config(two, 0), RECORDS)), withoutMembers(backup(config(two, 1), RECORDS)));

        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldSaveWhatIsLeftOfADamagedFolderAndAllWithAnotherBackup() throws Exception {
        final List<NodeDescriptor> two = members("m", 2);
        final List<PeerEntry> records = many("k", 2_000);
        backup(config(two, 0), records);
        final String whole = backup(config(two, 1), records);
        final String damaged = temp.resolve("data-0").toString();
        final Path sorted = filesIn(Path.of(damaged)).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .findFirst()
                .orElseThrow();
        final byte[] bytes = Files.readAllBytes(sorted);
        bytes[bytes.length / 2] ^= 1;
        Files.write(sorted, bytes);
        assertSays(Cli.run("node", "check", "--data=" + damaged), "'quorate cluster restore --accept-loss' saves");
        assertSays(refused(ExitCode.USAGE, "[m0:1, m1:1], or add --accept-loss", damaged), damaged + " is damaged in ");

        restore("--accept-loss", damaged);
        final List<PeerEntry> saved = new ArrayList<>();
        IntStream.range(0, 4).forEach(number -> saved.addAll(cluster.recordsOf(number)));
        assertTrue(TestRecords.texts(records).containsAll(TestRecords.texts(saved)));
        assertTrue(TestRecords.texts(saved).size() > 1_800);

        restore(AGAIN, damaged, whole);
        cluster.assertHolds(records);
    }

    @Test
    void shouldRestoreWhenTheRingThatWasMissingIsCreated() throws Exception {
        final String ring = "--ring=file:" + temp.resolve("ring.json");
        final String[] restore = {
            "cluster", "restore", ring, "--checkpoint=" + checkpoint(), backup(config(members("m", 1), 0), RECORDS)
        };
        final Cli.Result early = Cli.run(restore);
        assertEquals(ExitCode.FAILED, early.exitCode(), early::toString);
        assertSays(early, "create the new cluster with 'quorate cluster init', start its nodes, then restore");
        cluster.assertHolds(List.of());

        final String members = IntStream.range(0, 4).mapToObj(cluster::name).collect(Collectors.joining(","));
        final Cli.Result created = Cli.run("cluster", "init", ring, "--members=" + members);
        assertEquals(ExitCode.OK, created.exitCode(), created::toString);
        final Cli.Result restored = Cli.run(restore);

        assertEquals(ExitCode.OK, restored.exitCode(), restored::toString);
        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldRestoreWhenTheMemberThatWasDownIsStarted() throws Exception {
        final String backup = backup(config(members("m", 1), 0), RECORDS);
        cluster.stop(2);
        refused(ExitCode.CANNOT_CONNECT, "a restore needs all members up", backup);

        cluster.start(2);
        restore(backup);

        cluster.assertHolds(RECORDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void shouldGoOnOnlyIfAllStoresAreTheSameWhenANodeHasEndedTheRestore(final boolean isWiped) throws Exception {
        final String backup = backup(config(members("m", 1), 0), RECORDS);
        final AtomicBoolean isStopped = new AtomicBoolean();
        final Cli.Result ended = run(
                line -> {
                    if (line.startsWith("restored ") && !isStopped.getAndSet(true)) {
                        cluster.stop(1);
                    }
                },
                cluster,
                "--rate=100",
                "--timeout=1s",
                backup);
        assertEquals(ExitCode.FAILED, ended.exitCode(), ended::toString);
        assertSays(ended, "run the same command again");

        if (isWiped) {
            cluster.wipe(1);
        } else {
            cluster.start(1);
        }
        final Cli.Result again = restore(backup);

        assertSays(again, isWiped ? "begins at the start" : "resumes after the ");
        assertSays(again, " keys into 4 nodes" + (isWiped ? "" : ", after the "));
        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldLeaveFilesAloneWhenTheCheckpointIsInABackupOrSomeOtherFile() throws Exception {
        final String backup = backup(config(members("m", 1), 0), RECORDS);
        final Path notes = Files.writeString(temp.resolve("notes"), "mine");
        for (final Path file : List.of(notes, Path.of(backup, "checkpoint"))) {
            final Cli.Result result =
                    Cli.run("cluster", "restore", cluster.target(), "--checkpoint=" + file, AGAIN, backup);

            assertEquals(ExitCode.OK, result.exitCode(), result::toString);
            assertSays(result, "name another file with --checkpoint");
        }
        assertEquals("mine", Files.readString(notes));
        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldNameTheLimitWhenTheNewNodesTakeOnlyShorterValues() throws Exception {
        final String backup = backup(config(members("m", 1), 0), List.of(value("k", 1)));
        try (MemoryCluster small =
                new MemoryCluster(1, config -> config.withLimits(256, 4), engine -> engine, options -> options)) {
            assertSays(run(line -> {}, small, backup), "a value has 10 bytes, and the node takes 4");
            small.assertHolds(List.of());
        }
    }

    @Test
    void shouldRefuseClientsWhenTheRestoreOfAnEmptyClusterIsNotComplete() throws Exception {
        final NodeConfig old = config(members("m", 1), 0);
        try (MemoryCluster small =
                new MemoryCluster(3, config -> config.withLimits(256, 4), engine -> engine, options -> options)) {
            assertSays(run(line -> {}, small, backup(old, List.of(value("k", 1)))), "the node takes 4");

            assertSays(Cli.run("get", small.target(), "--timeout=3s", "k"), "this cluster is being restored");

            assertSays(run(line -> {}, small, backup(old, List.of())), "restored 0 keys");
            Cli.run("put", small.target(), "--timeout=30s", "k", "v").expect(ExitCode.OK, "put version");
        }
    }

    @Test
    void shouldKeepServingWhenTheClusterHasKeysOrTheBackupsAreRefused() throws Exception {
        assertEquals(
                ExitCode.USAGE,
                run(line -> {}, cluster, backup(ofThree(0), RECORDS)).exitCode());
        Cli.run("put", cluster.target(), "--timeout=30s", "own", "v").expect(ExitCode.OK, "put version");

        final String backup = backup(config(members("m", 1), 0), RECORDS);
        run(line -> {}, cluster, backup)
                .expect(ExitCode.USAGE, "has been written to.*add " + AGAIN + "; nothing was written");
        run(line -> {}, cluster, "--dry-run", backup).expect(ExitCode.USAGE, "has been written to");
        Cli.run("get", cluster.target(), "--timeout=30s", "k1").expect(ExitCode.FAILED, "is absent");

        final Cli.Result merged = run(line -> {}, cluster, AGAIN, backup);

        assertEquals(ExitCode.OK, merged.exitCode(), merged::toString);
        assertEquals(-1, merged.out().indexOf("refuses clients"), merged::toString);
    }

    @Test
    void shouldRefuseWhenAnEarlierRestoreIsComplete() throws Exception {
        final String backup = backup(config(members("m", 1), 0), RECORDS);
        restore(backup);

        run(line -> {}, cluster, backup).expect(ExitCode.USAGE, "has been written to");
    }

    @Test
    void shouldRefuseWhenAnInterruptedRestoreHasLeftAQuorumToClients() throws Exception {
        try (MemoryCluster three = new MemoryCluster(3)) {
            new RecordImport(three.node(0)).setRestoring(true);
            Cli.run("put", three.target(), "--timeout=30s", "early", "v").expect(ExitCode.OK, "put version");

            run(line -> {}, three, backup(config(members("m", 1), 0), RECORDS))
                    .expect(ExitCode.USAGE, "has been written to");
        }
    }

    @Test
    void shouldRefuseWhenAnInterruptedRestoreHasWrittenOtherBackups() throws Exception {
        try (MemoryCluster three = new MemoryCluster(3)) {
            three.fill(RECORDS.subList(0, 10));
            IntStream.range(0, 3).forEach(number -> new RecordImport(three.node(number)).setRestoring(true, "monday"));

            run(line -> {}, three, backup(config(members("m", 1), 0), RECORDS))
                    .expect(ExitCode.USAGE, "by an earlier restore");
        }
    }

    @Test
    @Tag("full")
    void shouldOnlyLiftTheLastMarkWhenARestoreWasStoppedAtItsVeryEnd() throws Exception {
        try (MemoryCluster three = new MemoryCluster(3)) {
            final var backup = backup(config(members("m", 1), 0), RECORDS);
            final RecordImport last = new RecordImport(three.node(2));
            // The warning about this file comes while the members are marked.
            Files.writeString(checkpoint(), "some other file");
            final AtomicReference<String> label = new AtomicReference<>("");
            run(line -> label.compareAndSet("", last.restoreLabel()), three, backup)
                    .expect(ExitCode.OK, "into 3 nodes");
            last.setRestoring(true, label.get() + "-complete");

            run(line -> {}, three, backup).expect(ExitCode.OK, "an earlier run has restored all keys");

            assertFalse(last.isRestoring());
        }
    }

    @Test
    void shouldContinueWhenAMemberWasRebuiltDuringTheRestore() throws Exception {
        try (MemoryCluster three = new MemoryCluster(3)) {
            three.fill(RECORDS.subList(0, 10));
            new RecordImport(three.node(0)).setRestoring(true);
            new RecordImport(three.node(1)).setRestoring(true);

            run(line -> {}, three, backup(config(members("m", 1), 0), RECORDS)).expect(ExitCode.OK, "into 3 nodes");

            three.assertHolds(RECORDS);
        }
    }

    @Test
    void shouldRefuseADirectoryWhenItsOwnRestoreHasNotEnded() throws Exception {
        final NodeConfig config = config(members("m", 1), 0);
        final Path data = temp.resolve("half");
        final DiskOptions options = new DiskOptions(SyncMode.NONE, DiskOptions.LEAST_MEMORY_BYTES, problem -> {});
        final SystemEnv env = new SystemEnv("test");
        try (StorageNode node = new StorageNode(config, DiskEngines.find().open(data, config, options, env), env)) {
            TestRecords.plant(node, RECORDS);
            new RecordImport(node).setRestoring(true);
        }

        assertSays(refused(ExitCode.USAGE, "were incomplete", data.toString()), "incomplete: it lacks keys");

        restore("--accept-loss", data.toString());
        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldRefuseARunningSourceWhenOneOfItsMembersIsBeingRestored() throws Exception {
        try (MemoryCluster half = new MemoryCluster(3)) {
            half.fill(RECORDS);
            new RecordImport(half.node(1)).setRestoring(true);

            refused(ExitCode.USAGE, "--from is being restored", "--from=" + half.name(0));

            restore("--accept-loss", "--from=" + half.name(0));
            cluster.assertHolds(RECORDS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys", "export", "delete --prefix k --yes"})
    @Tag("full")
    void shouldListNoKeysWhenTheClusterIsBeingRestored(final String command) throws Exception {
        cluster.fill(RECORDS);
        IntStream.range(0, 4).forEach(number -> new RecordImport(cluster.node(number)).setRestoring(true));

        final Cli.Result result = Cli.run((command + " " + cluster.target()).split(" ", -1));

        assertEquals(ExitCode.FAILED, result.exitCode(), result::toString);
        assertSays(result, "this cluster is being restored");
        // An export has begun with its header.
        assertEquals(command.equals("export") ? 1 : 0, result.out().lines().count(), result::toString);
        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldNameAMemberInTheRingWhenItIsBeingRestored() {
        new RecordImport(cluster.node(1)).setRestoring(true);

        final Cli.Result ring = Cli.run("ring", cluster.target(), "--wait-healthy=30s");

        assertEquals(ExitCode.OK, ring.exitCode(), ring::toString);
        assertSays(ring, "restore  " + cluster.name(1) + "  refuses clients");
        assertFalse(ring.out().contains("restore  " + cluster.name(0)), ring::toString);
        assertSays(Cli.run("ring", cluster.target(), "--json"), "\"restoring\":true");
    }

    @Test
    void shouldStillRefuseClientsWhenANodeRestartsDuringARestore() throws Exception {
        final NodeConfig config = ofThree(0);
        final DiskOptions options = new DiskOptions(SyncMode.NONE, DiskOptions.LEAST_MEMORY_BYTES, problem -> {});
        for (final boolean wasRestoring : List.of(false, true, false)) {
            final SystemEnv env = new SystemEnv("test");
            try (StorageNode node =
                    new StorageNode(config, DiskEngines.find().open(temp.resolve("new"), config, options, env), env)) {
                final RecordImport records = new RecordImport(node);
                assertEquals(wasRestoring, records.isRestoring());
                records.setRestoring(!wasRestoring);
            }
        }
    }

    @Test
    void shouldRefuseRecordsWhenTheNodeServesAnotherRing() throws Exception {
        final RingState placedBy = cluster.node(0).ringState();
        cluster.node(0).updateRing(cluster.node(0).config().withEpoch(2).ringState(0));
        try (GrpcTransport transport = GrpcTransport.create()) {
            final IOException refusal = assertThrows(IOException.class, () -> new RestoreCalls(
                            transport, NodeDescriptor.of(cluster.name(0)), Duration.ofSeconds(60))
                    .write(placedBy, RECORDS));

            assertEquals("it serves the ring of epoch 2, not of epoch 1", refusal.getMessage());
        }
        cluster.assertHolds(List.of());
    }

    @Test
    void shouldRestoreWhenAChangeOfMembersHasEnded() throws Exception {
        final String backup = backup(config(members("m", 1), 0), RECORDS);
        final RingState stable = cluster.node(0).ringState();
        final List<NodeDescriptor> former = stable.nodes().subList(0, 3);
        final String joint = Placements.fingerprintOf(stable)
                .withMembers(stable.nodes(), former)
                .text();
        cluster.node(0).updateRing(new RingState(false, 2, cluster.name(0), stable.members(), former, joint, 0, null));
        refused(ExitCode.FAILED, "let 'quorate cluster resume' end that, then restore", backup);

        IntStream.range(0, 4)
                .mapToObj(cluster::node)
                .forEach(node -> node.updateRing(node.config().withEpoch(3).ringState(0)));
        restore(backup);

        cluster.assertHolds(RECORDS);
    }

    @Test
    void shouldCopyARunningClusterWhenItsDamagedNodeIsStopped() throws Exception {
        final AtomicBoolean isFirst = new AtomicBoolean(true);
        final UnaryOperator<StorageEngine> firstIsDamaged = engine -> !isFirst.getAndSet(false)
                ? engine
                : withScan(engine, (start, limitCount, visitor) -> {
                    if (limitCount > 1) {
                        throw new IllegalStateException("the scan meets a damaged record");
                    }
                    return null;
                });
        try (MemoryCluster old = new MemoryCluster(3, config -> config, firstIsDamaged, options -> options)) {
            old.fill(RECORDS);
            refused(ExitCode.FAILED, old.name(0) + " cannot be read (if it stays so, stop it", "--from=" + old.name(1));

            old.stop(0);
            restore("--from=" + old.name(1));

            cluster.assertHolds(RECORDS);
        }
    }

    @Test
    void shouldCopyWhatHasChangedSinceWhenARestoreFromARunningClusterIsRepeated() throws Exception {
        try (MemoryCluster old = new MemoryCluster(1)) {
            old.fill(RECORDS);
            final String from = "--from=" + old.name(0);
            final AtomicBoolean isStopped = new AtomicBoolean();
            final Consumer<String> stopsANode = line -> {
                if (line.startsWith("restored ") && !isStopped.getAndSet(true)) {
                    cluster.stop(1);
                }
            };
            final Cli.Result ended = run(stopsANode, cluster, "--rate=100", "--timeout=1s", from);
            assertEquals(ExitCode.FAILED, ended.exitCode(), ended::toString);
            final List<PeerEntry> changed = IntStream.range(0, RECORDS.size())
                    .mapToObj(i -> value("k" + i, 1))
                    .toList();
            old.fill(changed);
            cluster.start(1);

            restore(from);

            cluster.assertHolds(changed);
        }
    }

    private interface Scan {
        byte @Nullable [] run(byte[] start, int limitCount, StorageEngine.Visitor visitor);
    }

    /** An engine with another scan. */
    private static StorageEngine withScan(final StorageEngine engine, final Scan scan) {
        return new ForwardingEngine(engine) {
            @Override
            public byte @Nullable [] scan(
                    final byte[] start,
                    final byte[] end,
                    final int limitCount,
                    final boolean wantValues,
                    final Visitor visitor) {
                return scan.run(start, limitCount, visitor);
            }
        };
    }

    @Test
    void shouldCopyARunningClusterWhenEnoughOfItsNodesAreUp() throws Exception {
        try (MemoryCluster old = new MemoryCluster(3, config -> config, engine -> engine, options -> options)) {
            old.fill(plus(RECORDS, value("deleted", 3)));
            TestRecords.plant(old.node(1), List.of(tombstone("deleted", 2), value("new", 1)));
            old.stop(1);
            old.stop(2);
            final String from = "--from=" + old.name(2) + "," + old.name(0);
            assertSays(refused(ExitCode.USAGE, "add the data of more of the members", from), " is left out: ");

            old.start(1);
            restore(from);

            cluster.assertHolds(plus(RECORDS, tombstone("deleted", 2), value("new", 1)));
        }
    }

    @Test
    @Tag("full")
    void shouldRestoreOnlyWithTheRoleAdminWhenTheNewClusterHasTlsAndAnotherHash() throws Exception {
        final Path certs = temp.resolve("certs");
        assertEquals(0, Cli.run("certs", "--out=" + certs, "127.0.0.1").exitCode());
        final StringBuilder rules = new StringBuilder();
        for (final String role : List.of("write", "admin")) {
            final String token = "the-token-of-" + role + "-0123456789";
            Files.writeString(temp.resolve(role), token);
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(TestRecords.bytes(token));
            rules.append(
                    "who-may-" + role + " " + role + " token=" + HexFormat.of().formatHex(hash) + "\n");
        }
        final Path access = Files.writeString(temp.resolve("access"), rules);
        final GrpcTls tls = new GrpcTls(null, certs.resolve("127.0.0.1.crt"), certs.resolve("127.0.0.1.key"));
        cluster.fill(RECORDS);
        try (MemoryCluster guarded = new MemoryCluster(
                2,
                config -> config.withPlacement(new RingConfig(KeyHash.MURMUR3_32, 8, 1), true),
                engine -> engine,
                options -> options.tls(tls).access(access))) {
            final String ca = "--tls-ca=" + certs.resolve("ca.crt");
            final String from = "--from=" + cluster.name(0);
            final String token = "--token-file=" + temp + "/";
            assertSays(run(line -> {}, guarded, from, "--from-plaintext", ca, token + "write"), "needs the role admin");
            guarded.assertHolds(List.of());

            assertSays(run(line -> {}, guarded, from, "--from-plaintext", ca, token + "admin"), "restored 300 keys");

            guarded.assertHolds(RECORDS);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--dry-run | name either backups, or a running cluster with --from",
                "b --from=127.0.0.1:1 | name either backups",
                "b --ring=file:r | with either --ring or --target",
                "b --rate=0 | must be 1 or more",
                "b --from-write-quorum=0 | --from-write-quorum=0 must be 1 to 7",
                "b --from-members=a:1=x | must be HOST:PORT[=WEIGHT][@ZONE]",
                "no-such-backup | no-such-backup holds no store",
            })
    void shouldRefuseWhenOptionsCannotBe(final String options, final String reason) {
        refused(ExitCode.USAGE, reason, options.split(" "));
    }
}

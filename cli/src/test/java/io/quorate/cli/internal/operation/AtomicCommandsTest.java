package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.InDoubtException;
import io.quorate.error.LeaseLostException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class AtomicCommandsTest {
    /** What the nodes do with the states that they are sent. */
    private enum Disk {
        WORKS,
        /** Stores them, and then cannot read the promise. */
        DENIES_SUCCESS,
        /** Fails without storing, and cannot say so. */
        LOSES
    }

    private static final AtomicReference<Disk> DISK = new AtomicReference<>(Disk.WORKS);

    /** Attempts that were sent while the disks lost them. One may reach a disk after it works again. */
    private static final Set<Version> LOST = ConcurrentHashMap.newKeySet();

    private static TestNodes nodes;

    @BeforeAll
    static void startNodes() throws IOException {
        nodes = TestNodes.faulty(3, AtomicCommandsTest::unreliable);
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    private static StorageEngine unreliable(final StorageEngine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public void read(final ReplicaRequest request, final NodeReply reply) {
                if (DISK.get() == Disk.DENIES_SUCCESS && request.kind() == ReplicaRequest.READ_VERSION) {
                    failInDoubt(reply);
                } else {
                    super.read(request, reply);
                }
            }

            @Override
            public void store(final ReplicaRequest request, final NodeReply reply) {
                final boolean fails =
                        switch (DISK.get()) {
                            case WORKS -> LOST.contains(new Version(request.timestamp(), request.writerId()));
                            case DENIES_SUCCESS -> false;
                            case LOSES -> request.valueLength() > 0;
                        };
                if (fails) {
                    failInDoubt(reply);
                } else {
                    super.store(request, reply);
                }
            }
        };
    }

    private static void failInDoubt(final NodeReply reply) {
        reply.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the disk is odd");
    }

    @Test
    void shouldEndALeaseOnlyWhenTheOptionOfTheErrorIsGiven() {
        try (QuorateClient client =
                QuorateClient.connect("quorate://" + nodes.target() + "?timeout=20s&dial-timeout=60s")) {
            assertThrows(LeaseLostException.class, () -> client.atomic()
                    .withLease("held", Duration.ofHours(1), Duration.ZERO, lease -> {
                        assertTrue(run("atomic", "delete", "held").err().contains("--break-lease"));
                        assertTrue(client.atomic().holderOf("held").isPresent());
                        assertTrue(succeed("atomic", "delete", "--break-lease", "held")
                                .startsWith("broke the lease"));
                        return null;
                    }));
        }
        assertEquals(
                ExitCode.FAILED,
                run("atomic", "delete", "--break-lease", "held").exitCode());
        succeed("atomic", "put", "held", "no lease");
        assertEquals(
                ExitCode.FAILED,
                run("atomic", "delete", "--break-lease", "held").exitCode());
        assertEquals("no lease", succeed("atomic", "get", "held").strip());
    }

    @Test
    void shouldKeepTheExpiryWhenAPutIsToldTo() {
        try (QuorateClient client =
                QuorateClient.connect("quorate://" + nodes.target() + "?timeout=20s&dial-timeout=60s")) {
            final AtomicValue first = client.atomic()
                    .withTtl(Duration.ofHours(1))
                    .put("kept", "1")
                    .value();

            succeed("atomic", "put", "--keep-ttl", "--if-version=" + first.version(), "kept", "2");

            assertEquals(first.expiresAt(), client.atomic().get("kept").expiresAt());
        }
    }

    private static Cli.Result run(final String... args) {
        return Cli.run(Stream.concat(
                        Stream.of(args), Stream.of("--target=" + nodes.target(), "--dial-timeout=60s", "--timeout=20s"))
                .toArray(String[]::new));
    }

    private static String succeed(final String... args) {
        final Cli.Result result = run(args);
        assertEquals(ExitCode.OK, result.exitCode(), result.toString());
        assertEquals("", result.err());
        return result.out();
    }

    private static void refuse(final String message, final String... args) {
        final Cli.Result result = run(args);
        assertEquals(ExitCode.FAILED, result.exitCode(), result.toString());
        assertEquals("", result.out());
        assertTrue(result.err().contains(message), result.toString());
    }

    @Test
    void shouldSetAnInitialTtlOnlyWhenTheCounterIsCreated() throws InterruptedException {
        succeed("atomic", "increment", "kept");
        succeed("atomic", "increment", "--initial-ttl=1ms", "kept");
        succeed("atomic", "increment", "--initial-ttl=1ms", "window");

        assertTrue(Poll.withinSeconds(60, () -> run("atomic", "get", "window").exitCode() == ExitCode.FAILED));
        assertEquals("2", succeed("atomic", "get", "kept").strip());
    }

    @Test
    @Tag("slow")
    void shouldChangeAKeyOnlyWhenTheConditionHolds() {
        final String put = succeed("atomic", "put", "--if-absent", "name", "ada");
        final List<String> lines =
                succeed("atomic", "get", "--with-version", "name").lines().toList();
        final String version = lines.get(0);
        assertEquals(List.of(version, "ada"), lines);
        assertEquals("put version " + version + ", before: nothing\n", put);
        refuse("is absent", "get", "name");

        refuse("holds 3 bytes of version " + version, "atomic", "put", "--if-absent", "name", "grace");
        assertTrue(succeed("atomic", "put", "--if-version=" + version, "name", "grace")
                .endsWith("3 bytes of version " + version + "\n"));
        refuse("the condition failed", "atomic", "put", "--if-version=" + version, "name", "edith");
        refuse("the condition failed", "atomic", "delete", "--if-version=" + version, "name");
        assertEquals("grace\n", succeed("atomic", "get", "name"));

        assertTrue(succeed("atomic", "delete", "name").startsWith("deleted, before: 5 bytes"));
        assertEquals("deleted, before: nothing\n", succeed("atomic", "delete", "name"));
        refuse("holds nothing", "atomic", "delete", "--if-version=" + version, "name");
        refuse("atomic key name is absent", "atomic", "get", "name");
    }

    @Test
    void shouldPrintOnlyTheNumberWhenItCounts() {
        assertEquals("1\n", succeed("atomic", "increment", "visits"));
        assertEquals("-4\n", succeed("atomic", "increment", "--by", "-5", "visits"));
        assertEquals("-4", succeed("atomic", "get", "--raw", "visits"));
        succeed("atomic", "put", "visits", "many");
        assertEquals(ExitCode.USAGE, run("atomic", "increment", "visits").exitCode());
    }

    @Test
    void shouldForgetAValueWhenItsTtlIsOver() throws InterruptedException {
        succeed("atomic", "put", "--ttl=1h", "long", "v");
        succeed("atomic", "put", "--ttl=1ms", "short", "v");
        assertTrue(
                Poll.withinSeconds(60, () -> run("atomic", "get", "short").err().contains("is absent")));
        assertEquals("v\n", succeed("atomic", "get", "long"));
    }

    /** Runs an increment while the disks fail; they work again before the doubt is settled, or never. */
    private static AtomicOperations.Applied incrementInDoubt(
            final String name, final Disk during, final Disk afterwards, final Consumer<AtomicKeys> meanwhile) {
        final byte[] key = name.getBytes(StandardCharsets.UTF_8);
        try (QuorateClient client = QuorateClient.builder()
                .target(nodes.target())
                .transport(GrpcTransport.create(GrpcTransportOptions.builder().build()))
                .dialTimeout(Duration.ofSeconds(60))
                .requestTimeout(Duration.ofSeconds(20))
                .connect()) {
            final AtomicKeys keys = client.atomic();
            final AtomicKeys hasty = keys.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(500)));
            // So that the increment begins with its accept.
            keys.put(key, new byte[] {'0'});
            return AtomicOperations.change(afterwards == Disk.WORKS ? keys : hasty, key, () -> {
                DISK.set(during);
                final InDoubtException doubt = assertThrows(InDoubtException.class, () -> hasty.increment(key, 1));
                if (during == Disk.LOSES) {
                    LOST.addAll(doubt.attempts());
                }
                DISK.set(afterwards);
                meanwhile.accept(keys);
                throw doubt;
            });
        } finally {
            DISK.set(Disk.WORKS);
        }
    }

    @Test
    @Tag("slow")
    void shouldSayWhatBecameOfAChangeWhenItWasInDoubt() {
        assertEquals(
                1,
                incrementInDoubt("applied", Disk.DENIES_SUCCESS, Disk.WORKS, keys -> {})
                        .after()
                        .number());
        assertNull(
                incrementInDoubt("overtaken", Disk.DENIES_SUCCESS, Disk.WORKS, keys -> keys.increment("overtaken", 1))
                        .after());

        final String lost = assertThrows(
                        CommandFailure.class, () -> incrementInDoubt("lost", Disk.LOSES, Disk.WORKS, keys -> {}))
                .getMessage();
        assertTrue(lost.contains("NOT_APPLIED") && !lost.contains("INDETERMINATE"), lost);

        final CommandFailure open =
                assertThrows(CommandFailure.class, () -> incrementInDoubt("open", Disk.LOSES, Disk.LOSES, keys -> {}));
        assertEquals(ExitCode.FAILED, open.exitCode());
        assertTrue(
                open.getMessage().contains("INDETERMINATE") && open.getMessage().contains("only if"),
                open.getMessage());
    }

    @Test
    void shouldFreeAKeyWhenItsPromiseOrStateIsFromTheFuture() {
        final String key = "k".repeat(NodeConfig.DEFAULT_MAX_KEY_BYTES);
        final byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        final Version future =
                new Version(HybridLogicalClock.of(System.currentTimeMillis() + 1_000_000_000L, 0), 1 << 16);
        succeed("atomic", "increment", "--binary", key);
        refuse("has no version from the future", "purge", "--atomic", "--binary", key);
        nodes.plant(0, AtomicNames.promiseOf(bytes), null, future);
        nodes.plant(1, AtomicNames.promiseOf(bytes), null, future);
        refuse("'quorate purge --atomic'", "atomic", "increment", "--binary", key);

        assertTrue(purge(key).contains("promise: purged version " + future));
        assertEquals("2\n", succeed("atomic", "increment", "--binary", key));

        nodes.plant(2, AtomicNames.stateOf(bytes), "any", future);
        assertTrue(purge(key).contains("state: purged version " + future));
        succeed("atomic", "put", "--binary", key, "right");
        assertEquals("right", succeed("atomic", "get", "--binary", key));
    }

    private String purge(final String key) {
        final Cli.Result result =
                Cli.run("purge", "--atomic", "--binary", key, "--timeout=30s", "--target=" + nodes.target());
        assertEquals(0, result.exitCode(), result::toString);
        assertTrue(result.err().contains("fencing tokens of this key may go back"), result::toString);
        return result.out();
    }
}

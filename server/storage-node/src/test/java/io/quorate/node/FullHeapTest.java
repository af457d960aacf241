package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A purge waits for the writes in flight. Their copies call nothing that a test could make throw, so a small JVM really runs out of memory. */
@Tag("slow")
class FullHeapTest {
    /** The allocation that fails. */
    enum Copy {
        RESTORED_VALUE,
        RESTORED_STATE_BELOW_THE_FLOOR,
        NAME_OF_AN_OLD_TOMBSTONE
    }

    @ParameterizedTest
    @EnumSource
    void shouldHoldUpNoPurgeWhenAWriteHasNoMemoryForACopy(final Copy copy, @TempDir final Path temp) throws Exception {
        final Path output = temp.resolve("output");
        // The testkit's Jvm is out of reach, since the testkit depends on this module.
        final Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx48m",
                        "-XX:+UseSerialGC",
                        // Otherwise a full collection may leave garbage, which a later one turns into room.
                        "-XX:MarkSweepDeadRatio=0",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallNode.class.getName(),
                        copy.name())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(jvm.waitFor(60, TimeUnit.SECONDS), "the JVM has not ended");
            assertEquals(0, jvm.exitValue(), Files.readString(output));
        } finally {
            jvm.destroyForcibly();
        }
    }

    /** Runs in the small JVM. */
    static final class SmallNode {
        private static final int LARGE_BYTES = 4 << 20;
        private static final long FLOOR = 100;

        private final List<byte[]> ballast = new ArrayList<>();
        private final TestEnv env = new TestEnv(1);
        private final StorageNode node = new StorageNode(
                NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))).withLimits(16, LARGE_BYTES),
                new MemoryEngine(env),
                env);
        private final LocalStore store = node.store();

        public static void main(final String[] args) {
            new SmallNode().run(Copy.valueOf(args[0]));
        }

        private void run(final Copy copy) {
            store.ballots().set(FLOOR);
            switch (copy) {
                case RESTORED_VALUE -> restore(Caller.bytes("k"));
                case RESTORED_STATE_BELOW_THE_FLOOR -> restore(AtomicNames.stateOf(Caller.bytes("k")));
                case NAME_OF_AN_OLD_TOMBSTONE -> acceptOldTombstone();
            }
            ballast.clear();

            store.ballots().set(FLOOR + 1);
            assertNotNull(new PurgeSteps(store).confirm(List.of(), FLOOR + 1), "a write is still in flight");
            assertFalse(store.pulls().isPulling(1), "a pull is still in flight");
        }

        private void restore(final byte[] name) {
            final byte[] value = Arrays.copyOf(AtomicStates.forgottenUpTo(0), LARGE_BYTES);
            final List<PeerEntry> records = List.of(new PeerEntry(name, false, FLOOR - 1, 1, value));
            final RingState ring = node.ringState();
            final List<RecordImport.Refusal> answers = new ArrayList<>();
            fillHeap();

            new RecordImport(node).take(ring.epoch(), ring.fingerprintText(), records, answers::add);

            assertEquals(List.of(new RecordImport.Refusal("it is out of memory", true)), answers);
        }

        /** Goes around the node's limit for keys, so that only the copy of the name is too large for the heap. */
        private void acceptOldTombstone() {
            final NodeRequest request = new NodeRequest()
                    .begin(ReplicaRequest.ACCEPT)
                    .flags(ReplicaRequest.FLAG_TOMBSTONE)
                    .version(FLOOR + 1, 1)
                    .key(new byte[LARGE_BYTES]);
            final NodeReply reply = new NodeReply();
            store.ballots().setGraceMs(1_000);
            // The exchange reads the clock for the ballot's age, when it has made all earlier copies.
            env.onWallClockRead(this::fillHeap);

            assertThrows(OutOfMemoryError.class, () -> new AtomicExchange(
                            store.engine(), store.ballots(), store.due(), new ContestedKeys(), request, reply)
                    .start());

            env.onWallClockRead(() -> {});
            assertFalse(ballast.isEmpty(), "an earlier copy has failed");
        }

        /** Leaves room for small objects, and none for a large one. */
        private void fillHeap() {
            try {
                while (true) {
                    ballast.add(new byte[LARGE_BYTES / 8]);
                }
            } catch (final OutOfMemoryError full) {
                ballast.remove(0);
                ballast.remove(0);
            }
        }
    }
}

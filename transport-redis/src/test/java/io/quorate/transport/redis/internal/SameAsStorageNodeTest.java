package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.internal.TestReply;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The scripts do what a storage node does: the same random requests get the same answers. */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Tag("slow")
class SameAsStorageNodeTest {
    private static final int REQUESTS = Integer.getInteger("quorate.redis.requests", 5_000);
    private static final int BATCH = 1_000;
    private static final int KEYS = 5;
    private static final int VERSIONS = 12;

    /** Dated too far ahead, so that a purge is admitted. */
    private static final long FUTURE = HybridLogicalClock.of(HybridLogicalClock.MAX_WALL_MS - 1_000, 0);

    @Test
    void shouldAnswerAsAStorageNodeDoes() {
        final long seed = System.nanoTime();
        final SeededRandom random = new SeededRandom(seed);
        try (Env env = new SystemEnv("test");
                RedisHarness harness = new RedisHarness();
                Transport transport = harness.newTransport()) {
            final NodeDescriptor node = harness.startNode();
            final Link link = new Link(transport, node).dial();
            try (StorageNode reference =
                    new StorageNode(NodeConfig.of(node.name(), List.of(node)), new MemoryEngine(env), env)) {
                for (int done = 0; done < REQUESTS; done += BATCH) {
                    compare(random, link, reference, "seed " + seed);
                }
            }
        }
    }

    private static void compare(
            final SeededRandom random, final Link link, final StorageNode reference, final String seed) {
        final List<TestRequest> requests = new ArrayList<>();
        final List<Long> sends = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            requests.add(next(random));
            sends.add(link.post(requests.get(i)));
        }
        for (int i = 0; i < BATCH; i++) {
            final TestRequest request = requests.get(i);
            final CallEnd found = link.listener.await(sends.get(i), Link.PATIENCE_NS);
            assertEquals(
                    specified(request, expected(reference, request)),
                    specified(request, text(found.reply(), found.fate(), found.code())),
                    () -> seed + ": " + request.kind() + " flags " + request.flags() + " " + request.version());
        }
    }

    /** Whether a purge tells what the key held before is left to the engine. */
    private static String specified(final TestRequest request, final String answer) {
        return (request.flags() & ReplicaRequest.FLAG_PURGE) == 0 ? answer : answer.replaceAll("previous .*", "");
    }

    private static String expected(final StorageNode reference, final TestRequest request) {
        final String[] answer = new String[1];
        reference.handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answer[0] = text(TestReply.copyOf(reply), 0, 0);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                answer[0] = text(null, fate, code);
            }
        });
        return answer[0];
    }

    private static String text(final @Nullable TestReply reply, final int fate, final int code) {
        return reply == null
                ? "fate " + fate + " code " + code
                : "result " + reply.result() + " " + reply.version() + " previous " + reply.previous() + " "
                        + reply.previousVersion() + " value " + Arrays.toString(reply.value());
    }

    private static TestRequest next(final SeededRandom random) {
        final byte[] key = {(byte) ('a' + random.below(KEYS))};
        final Version version = version(random);
        final int choice = random.below(20);
        if (choice < 4) {
            return TestRequest.read(key);
        }
        if (choice < 6) {
            return TestRequest.readVersion(key);
        }
        if (choice == 6) {
            return TestRequest.store(key, new byte[0], version).withFlags(ReplicaRequest.FLAG_PURGE);
        }
        final int previous = random.below(2) * ReplicaRequest.FLAG_WANT_PREVIOUS;
        if (choice < 10) {
            return TestRequest.delete(key, version).withFlags(ReplicaRequest.FLAG_TOMBSTONE | previous);
        }
        final byte[] value = random.bytes(random.below(10));
        return (choice < 15 ? TestRequest.store(key, value, version) : TestRequest.repair(key, value, version))
                .withFlags(previous);
    }

    /** Versions that meet often, and whose bytes sort otherwise as text or as signed numbers than as unsigned ones. */
    private static Version version(final SeededRandom random) {
        final long mix = 0x9E37_79B9_7F4A_7C15L * (1 + random.below(VERSIONS));
        final long timestamp = random.below(4) == 0 ? FUTURE + random.below(3) : mix >>> (random.below(2) * 8);
        return new Version(timestamp, random.below(2) == 0 ? mix : random.below(3) - 1L);
    }
}

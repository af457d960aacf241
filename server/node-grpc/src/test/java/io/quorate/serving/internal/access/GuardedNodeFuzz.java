package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.RequestFrameReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fuzz target: whatever a frame holds, only requests that the sender has a right to reach the node, and every other one is answered. */
public final class GuardedNodeFuzz {
    private static final String PREFIX = "k";
    private static final AccessLog LOG = new AccessLog();

    private GuardedNodeFuzz() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(final byte[] data) {
        for (final Role role : Role.values()) {
            for (final String prefix : List.of("", PREFIX)) {
                send(data, role, prefix);
            }
        }
    }

    private static void send(final byte[] data, final Role role, final String prefix) {
        final int[] passed = new int[1];
        final int[] answered = new int[1];
        final GuardedNode node = new GuardedNode(
                (request, reply, sink) -> {
                    assertAllowed(request, role, prefix);
                    passed[0]++;
                },
                new Principal("fuzz", new Grant(role, prefix.getBytes(StandardCharsets.US_ASCII))),
                "nowhere",
                LOG);
        final ReplySink sink = new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answered[0]++;
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                answered[0]++;
            }
        };
        final RequestFrameReader reader = new RequestFrameReader();
        int sent = 0;
        try {
            reader.wrap(ByteBuffer.wrap(data), 0, data.length);
            while (reader.next()) {
                if (!reader.isCancel()) {
                    sent++;
                    node.handle(reader, new NodeReply(), sink);
                }
            }
        } catch (final FrameFormatException e) {
            // What came before the flaw counts all the same.
        }
        assertEquals(sent, passed[0] + answered[0]);
    }

    /** The rights in other words than those of the code under test. */
    private static void assertAllowed(final ReplicaRequest request, final Role role, final String prefix) {
        final TestRequest seen = TestRequest.copyOf(request);
        final boolean purges = (request.flags() & ReplicaRequest.FLAG_PURGE) != 0;
        final boolean stores = List.of(
                        ReplicaRequest.STORE, ReplicaRequest.REPAIR, ReplicaRequest.PREPARE, ReplicaRequest.ACCEPT)
                .contains(request.kind());
        final boolean reads = List.of(ReplicaRequest.READ, ReplicaRequest.READ_VERSION, ReplicaRequest.READ_PAIR)
                .contains(request.kind());
        final boolean isRing = request.kind() == ReplicaRequest.RING_STATE;
        assertTrue(role != Role.NONE, () -> "somebody without rights sent " + seen);
        if (role != Role.ADMIN) {
            assertTrue(isRing || reads || (stores && !purges && role == Role.WRITE), () -> role + " sent " + seen);
        }
        if (!isRing) {
            final byte[] key = new byte[request.keyLength()];
            request.bytes().get(request.keyOffset(), key);
            assertTrue(new String(key, StandardCharsets.ISO_8859_1).startsWith(prefix), () -> prefix + " sent " + seen);
        }
    }
}

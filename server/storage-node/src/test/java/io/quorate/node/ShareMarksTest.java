package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.ShareMarks;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node adds to the state of a cache or a rate limiter, and what clients make of it. */
class ShareMarksTest {
    private static final byte[] VALUE = new byte[40];
    private static final long EXPIRY_MS = 5_000;

    private static List<Version> attempts(final int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> new Version(i, 7)).toList();
    }

    private static byte[] state(final List<Version> attempts, final long expiresAtMs) {
        final Entry entry = new Entry(VALUE, attempts.get(attempts.size() - 1), expiresAtMs);
        return new Envelope(entry, new Lineage(attempts, Version.NONE), expiresAtMs).encode();
    }

    private static byte[] stored(final byte[] state, final int flags) {
        return ShareMarks.copyOfState(
                new NodeRequest().begin(ReplicaRequest.ACCEPT).flags(flags).keyAndValue(new byte[] {1}, state));
    }

    private static SpaceShare shareOf(final byte[] state) {
        return ShareMarks.shareOf(ByteBuffer.wrap(state), 0, state.length);
    }

    @Test
    void shouldMeanTheSameToClientsWhenAStateIsMarked() {
        for (final SpaceShare share : SpaceShare.values()) {
            final byte[] marked = stored(state(attempts(3), EXPIRY_MS), share.flag());
            final Envelope read = Envelope.decode(marked);

            assertEquals(share, shareOf(marked));
            assertArrayEquals(VALUE, read.entry().value());
            assertEquals(EXPIRY_MS, read.expiresAtMs());
            assertEquals(Set.copyOf(attempts(3)), Set.copyOf(read.lineage().attempts()));
            assertArrayEquals(marked, stored(read.encode(), share.flag()));
        }
    }

    @Test
    void shouldLoseItsMarkWhenAnotherWriterChangesTheKey() {
        final byte[] marked = stored(state(attempts(1), EXPIRY_MS), ReplicaRequest.FLAG_CACHE);
        final List<Version> next =
                new ArrayList<>(Envelope.decode(marked).lineage().attempts());
        next.add(new Version(9, 9));

        assertNull(shareOf(stored(state(next, EXPIRY_MS), 0)));
    }

    @Test
    void shouldChangeNothingWhenAStateLastsIsCrowdedOrIsCutShort() {
        final byte[] whole = state(attempts(5), EXPIRY_MS);
        final List<byte[]> states = new ArrayList<>();
        states.add(state(attempts(1), AtomicStates.NEVER));
        states.add(state(attempts(128), EXPIRY_MS));
        IntStream.range(1, whole.length - VALUE.length).forEach(length -> states.add(Arrays.copyOf(whole, length)));

        for (final byte[] state : states) {
            assertArrayEquals(state, stored(state, ReplicaRequest.FLAG_LIMITER));
            assertNull(shareOf(state));
        }
    }
}

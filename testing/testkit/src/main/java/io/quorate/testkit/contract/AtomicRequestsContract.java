package io.quorate.testkit.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** The part of the transport contract about atomic keys. It is skipped for a transport that refuses them as unsupported. */
abstract class AtomicRequestsContract extends ReplicaRefusalsContract {

    private static final byte[] KEY = key("atomic");
    private static final byte[] NONE = {};

    private Peer connectForAtomicKeys() {
        final Peer peer = connectNew();
        final CallEnd end = peer.call(readPair());
        Assumptions.assumeFalse(
                end.reply() == null && end.code() == ReplicaListener.CODE_UNSUPPORTED,
                "the transport has no atomic keys");
        return peer;
    }

    private static TestRequest readPair() {
        return TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, Version.NONE);
    }

    private TestRequest prepare(final int rank) {
        return TestRequest.of(ReplicaRequest.PREPARE, KEY, NONE, version(rank, 0));
    }

    private TestRequest accept(final int rank, final byte[] state) {
        return TestRequest.of(ReplicaRequest.ACCEPT, KEY, state, version(rank, 1));
    }

    private static void assertPair(
            final Version promise,
            final int state,
            final Version stateVersion,
            final byte[] value,
            final TestReply reply) {
        assertEquals(
                List.of(ReplicaReply.STORED, promise, state, stateVersion),
                List.of(reply.result(), reply.version(), reply.previous(), reply.previousVersion()));
        assertArrayEquals(value, reply.value());
    }

    @Test
    void shouldTellNoPromiseAndNoStateWhenOnlyThePlainKeyWasWritten() {
        final Peer peer = connectForAtomicKeys();
        peer.ask(TestRequest.store(KEY, value("plain"), version(1)));

        final TestReply reply = peer.ask(readPair());

        assertPair(Version.NONE, ReplicaReply.ABSENT, Version.NONE, NONE, reply);
        assertTrue(reply.nodeWallMs() > 0, "expiry needs the replica's clock");
    }

    @Test
    void shouldTellTheStateWhenAHigherBallotIsPrepared() {
        final Peer peer = connectForAtomicKeys();
        assertPair(version(1, 0), ReplicaReply.ABSENT, Version.NONE, NONE, peer.ask(prepare(1)));
        peer.ask(accept(1, value("state")));

        assertPair(version(2, 0), ReplicaReply.VALUE, version(1, 1), value("state"), peer.ask(prepare(2)));
        assertPair(version(2, 0), ReplicaReply.VALUE, version(1, 1), value("state"), peer.ask(readPair()));
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(KEY)).result());
    }

    /** A replica need not know conditions. One that does must follow them. */
    @Test
    void shouldPromiseOnlyWhenTheConditionHolds() {
        final Peer peer = connectForAtomicKeys();
        assertFalse(promises(peer, 1, PrepareCondition.IF_PRESENT));
        final boolean knowsConditions = promises(peer, 2, PrepareCondition.IF_ABSENT);
        assertFalse(promises(peer, 1, PrepareCondition.IF_ABSENT));

        peer.ask(accept(2, valueUntil(AtomicStates.NEVER)));
        assertFalse(promises(peer, 3, PrepareCondition.IF_ABSENT));
        assertEquals(knowsConditions, promises(peer, 3, PrepareCondition.IF_PRESENT));

        peer.ask(accept(3, valueUntil(1)));
        assertEquals(knowsConditions, promises(peer, 4, PrepareCondition.IF_ABSENT));
    }

    private static byte[] valueUntil(final long expiresAtMs) {
        return ByteBuffer.wrap(AtomicStates.forgottenUpTo(0))
                .position(1)
                .putLong(expiresAtMs)
                .put((byte) 1)
                .array();
    }

    private boolean promises(final Peer peer, final int rank, final PrepareCondition condition) {
        final Version before = peer.ask(readPair()).version();
        final Version asked = version(rank, condition.addTo(0));
        final boolean hasPromised = peer.ask(TestRequest.of(ReplicaRequest.READ_PAIR, KEY, NONE, asked))
                .version()
                .equals(asked);
        assertEquals(
                hasPromised ? version(rank, 0) : before, peer.ask(readPair()).version());
        return hasPromised;
    }

    @Test
    void shouldTellTheHigherPromiseWhenALowerBallotComes() {
        final Peer peer = connectForAtomicKeys();
        peer.ask(prepare(2));

        final TestReply accepted = peer.ask(accept(1, value("state")));

        assertEquals(version(2, 0), accepted.version());
        assertEquals(version(1, 1), accepted.previousVersion());
        assertEquals(0, accepted.valueLength());
        assertEquals(version(2, 0), peer.ask(prepare(1)).version());
    }

    @Test
    void shouldKeepTheHigherStateWhenALowerOneIsAccepted() {
        final Peer peer = connectForAtomicKeys();
        peer.ask(accept(2, NONE).withFlags(ReplicaRequest.FLAG_TOMBSTONE));

        assertEquals(version(2, 1), peer.ask(accept(1, value("older"))).previousVersion());
        assertPair(Version.NONE, ReplicaReply.TOMBSTONE, version(2, 1), NONE, peer.ask(readPair()));
    }

    @Test
    void shouldCarryAStateWhenItsValueIsAsLargeAsTheReplicaTakes() {
        final Peer peer = connectForAtomicKeys();
        final byte[] state = randomBytes(harness().maxValueBytes() + AtomicStates.MAX_OVERHEAD_BYTES, 1);
        peer.ask(accept(1, state));

        assertPair(version(2, 0), ReplicaReply.VALUE, version(1, 1), state, peer.ask(prepare(2)));
        assertPair(version(2, 0), ReplicaReply.VALUE, version(1, 1), state, peer.ask(readPair()));
    }

    @Test
    void shouldRefuseAPlainStoreWhenItNamesARecordOfAnAtomicKey() {
        final Peer peer = connectForAtomicKeys();

        peer.assertFails(
                TestRequest.store(AtomicNames.stateOf(KEY), value("plain"), version(1)),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_INVALID);

        assertEquals(ReplicaReply.ABSENT, peer.ask(readPair()).previous());
    }
}

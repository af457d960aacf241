package io.quorate.testkit.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import org.junit.jupiter.api.Test;

/** The part of the transport contract about requests that a node refuses. */
abstract class ReplicaRefusalsContract extends ReplicaOperationsContract {

    private static final byte UNKNOWN_KIND = 77;
    private static final Version FUTURE = new Version(HybridLogicalClock.of(HybridLogicalClock.MAX_WALL_MS, 0), 7);

    @Test
    void shouldRefuseWhenKindIsUnknown() {
        final Peer peer = connectNew();

        peer.assertFails(
                TestRequest.of(UNKNOWN_KIND, key("k"), value(""), Version.NONE),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_UNSUPPORTED);
        peer.ask(TestRequest.read(key("k")));
    }

    @Test
    void shouldRefuseWhenKeyIsEmpty() {
        final Peer peer = connectNew();

        peer.assertFails(
                TestRequest.store(key(""), value("v"), version(1)),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_INVALID);
        peer.ask(TestRequest.read(key("k")));
    }

    @Test
    void shouldRefuseWhenKeyIsTooLarge() {
        final Peer peer = connectNew();
        final byte[] tooLarge = randomBytes(harness().maxKeyBytes() + 1, 4);

        peer.assertFails(
                TestRequest.store(tooLarge, value("v"), version(1)),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_TOO_LARGE,
                ReplicaListener.CODE_INVALID);
        peer.ask(TestRequest.read(key("k")));
    }

    @Test
    void shouldRefuseWhenValueIsTooLarge() {
        final Peer peer = connectNew();

        // A little too large, and so large that limits below the node's own may step in.
        for (final int extra : new int[] {1, 16 << 20}) {
            final byte[] tooLarge = randomBytes(harness().maxValueBytes() + extra, 5);
            peer.assertFails(
                    TestRequest.store(key("k"), tooLarge, version(1)),
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_TOO_LARGE,
                    ReplicaListener.CODE_INVALID);
        }
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(key("k"))).result());
    }

    @Test
    void shouldTellRefusalOfNode() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        harness().engine(node).behave(NodeBehaviour.REFUSING);

        peer.assertFails(
                TestRequest.store(key("k"), value("v"), version(1)),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_INVALID);
        peer.assertFails(TestRequest.read(key("k")), ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID);

        harness().engine(node).behave(NodeBehaviour.NORMAL);
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(key("k"))).result());
    }

    @Test
    void shouldRefuseWhatIsDatedTooFarAheadAndStillTakeItAsARepair() {
        final Peer peer = connectNew();
        final TestRequest store = TestRequest.store(key("k"), value("v"), FUTURE)
                .withRingEpoch(harness().ringEpoch());
        final TestRequest repair = TestRequest.repair(key("k"), value("v"), FUTURE)
                .withRingEpoch(harness().ringEpoch());

        peer.assertFails(store, ReplicaListener.REFUSED, ReplicaListener.CODE_CLOCK_AHEAD);
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(key("k"))).result());
        assertEquals(ReplicaReply.STORED, peer.ask(repair).result());
    }

    @Test
    void shouldForgetAVersionFromTheFutureForGoodWhenItIsPurged() {
        final Peer peer = connectNew();
        final TestRequest poison = TestRequest.repair(key("k"), value("v"), FUTURE);
        final TestRequest purge = TestRequest.store(key("k"), value(""), FUTURE).withFlags(ReplicaRequest.FLAG_PURGE);
        peer.ask(poison);

        assertEquals(ReplicaReply.STORED, peer.ask(purge).result());
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(key("k"))).result());
        assertEquals(ReplicaReply.KEPT_NEWER, peer.ask(poison).result());
        peer.ask(TestRequest.store(key("k"), value("now"), version(1)));
        peer.ask(poison);
        assertArrayEquals(value("now"), peer.ask(TestRequest.read(key("k"))).value());
    }

    @Test
    void shouldNotPurgeWhatARightClockMayHaveWritten() {
        final Peer peer = connectNew();
        peer.ask(TestRequest.store(key("k"), value("v"), version(1)));

        peer.assertFails(
                TestRequest.store(key("k"), value(""), version(1)).withFlags(ReplicaRequest.FLAG_PURGE),
                ReplicaListener.REFUSED,
                ReplicaListener.CODE_INVALID);
        assertArrayEquals(value("v"), peer.ask(TestRequest.read(key("k"))).value());
    }

    @Test
    void shouldTellOverloadOfNode() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        harness().engine(node).behave(NodeBehaviour.OVERLOADED);

        peer.assertFails(
                TestRequest.store(key("k"), value("v"), version(1)),
                ReplicaListener.OVERLOADED,
                ReplicaListener.CODE_OVERLOADED);

        harness().engine(node).behave(NodeBehaviour.NORMAL);
        assertEquals(ReplicaReply.ABSENT, peer.ask(TestRequest.read(key("k"))).result());
    }

    @Test
    void shouldLeaveStoreInDoubtWhenNodeFailsInside() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        harness().engine(node).behave(NodeBehaviour.FAULTY);

        peer.assertFails(
                TestRequest.store(key("k"), value("v"), version(1)),
                ReplicaListener.MAYBE_APPLIED,
                ReplicaListener.CODE_NODE_FAULT);
    }

    @Test
    void shouldTellThatEpochIsStale() {
        final NodeDescriptor node = harness().startNode();
        final Peer peer = open(node).dial();
        final long epoch = harness().ringEpoch();
        harness().engine(node).behave(NodeBehaviour.NEWER_RING);

        peer.assertFails(
                TestRequest.store(key("k"), value("v"), version(1)).withRingEpoch(epoch),
                ReplicaListener.STALE_EPOCH,
                ReplicaListener.CODE_STALE_EPOCH);
    }
}

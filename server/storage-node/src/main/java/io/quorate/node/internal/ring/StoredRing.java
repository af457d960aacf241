package io.quorate.node.internal.ring;

import io.quorate.node.StoreFacts;
import io.quorate.node.internal.ServedEpoch;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Writes and reads the last ring that a store has served. {@link ServedEpoch} checks a start against it. */
public final class StoredRing {

    /** The ring of {@link ServedEpoch#FACT} with all its members. An older release does not keep it up to date. */
    public static final String MEMBERS_FACT = "members";

    private StoredRing() {}

    /** Remembers a ring that has passed the check, before the node serves it. */
    static void remember(final StoreFacts facts, final RingState next) {
        final String ring = next.epoch() + " " + next.fingerprintText();
        final RingState plain = new RingState(
                false, next.epoch(), null, next.members(), next.former(), next.fingerprintText(), 0, null);
        final String members =
                Base64.getEncoder().encodeToString(RingStateCodec.encode(plain).array());
        if (!ring.equals(facts.recall(ServedEpoch.FACT))) {
            facts.remember(ServedEpoch.FACT, ring);
        }
        if (!members.equals(facts.recall(MEMBERS_FACT))) {
            facts.remember(MEMBERS_FACT, members);
        }
    }

    /** The ring that the store has served last; null if only its fingerprint is known. */
    public static @Nullable RingState ringOf(final StoreFacts facts) {
        final String members = facts.recall(MEMBERS_FACT);
        if (members == null) {
            return null;
        }
        final byte[] bytes = Base64.getDecoder().decode(members);
        final RingState ring = RingStateCodec.decode(ByteBuffer.wrap(bytes), 0, bytes.length);
        return (ring.epoch() + " " + ring.fingerprintText()).equals(facts.recall(ServedEpoch.FACT)) ? ring : null;
    }
}

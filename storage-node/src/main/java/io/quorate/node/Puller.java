package io.quorate.node;

import io.quorate.ring.StoreRecord;

/** Who wants a {@link StorePull}, and hears of its end. */
interface Puller {

    /** The store that pulls. */
    StoreRecord self();

    /** The epoch that members must serve to be pulled from, or 0 for any. */
    long epochOfSources();

    /** Whether a pull is still wanted. */
    boolean isCurrent(StorePull pull);

    /** Calls a member; {@link #failed} follows if it does not answer. */
    void call(String member, PeerCall call, PeerCalls.Heard heard);

    /** A member is not what it was: it has to be asked again. */
    void failed(String member);

    /** Everything has been pulled from a member. */
    void pulled(String member);

    /** The pull has gone on. */
    void tell();

    /** Some keys cannot be stored, because their records are damaged. Returns whether the pull may go on without them. */
    default boolean skipsDamaged(final int keyCount) {
        return false;
    }
}

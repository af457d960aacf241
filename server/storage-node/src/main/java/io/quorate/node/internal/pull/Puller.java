package io.quorate.node.internal.pull;

import io.quorate.node.Reserve;
import io.quorate.node.internal.message.PeerAnswer;

/** The owner of a {@link StorePull}: it says which sources are acceptable, and is told how the pull goes. */
public interface Puller {

    /** The epoch that members must serve to be pulled from, or 0 for any. */
    long epochOfSources();

    /** Whether a pull is still wanted. */
    boolean isCurrent(StorePull pull);

    /** Whether a member's answer may be used. If not, {@link #onFailure} follows. */
    default boolean accepts(final PeerAnswer answer) {
        return true;
    }

    /** Whether members without a vote are pulled from too. */
    default boolean salvages() {
        return false;
    }

    /** A change of members waits for its pull, and the sources together may hold a little more than each. */
    default Reserve reserve() {
        return Reserve.PART;
    }

    /** A source does not answer, has lost its vote or its store, or its records cannot be stored. */
    void onFailure(String member, String problem);

    /** Everything that a source can read has been pulled from it. */
    void onPulled(String member);

    /** The pull has made progress. */
    void onProgress();

    /**
     * Some keys cannot be stored, because this node's records of them are damaged. Returns whether to continue without
     * them.
     */
    default boolean skipsDamaged(final int keyCount) {
        return false;
    }
}

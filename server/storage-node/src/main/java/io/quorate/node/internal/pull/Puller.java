package io.quorate.node.internal.pull;

import io.quorate.node.PeerAnswer;

/** Who wants a {@link StorePull}, and hears of its end. */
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

    /** A member does not answer, or is not what it was. */
    void onFailure(String member, String problem);

    /** All that a member can read has been pulled from it. */
    void onPulled(String member);

    /** The pull has come further. */
    void onProgress();

    /** Some keys cannot be stored, because their records are damaged. Returns whether the pull may go on without them. */
    default boolean skipsDamaged(final int keyCount) {
        return false;
    }
}

package io.quorate.engine.internal.feed;

/** Whether a copy that is in use should be read in the background. */
public enum Refresh {
    NOT_NEEDED,
    /** It has enough witnesses, and a new get would give it one more. */
    ROUTINE,
    /** It may have missed a change, and ends within its maximum staleness. */
    URGENT
}

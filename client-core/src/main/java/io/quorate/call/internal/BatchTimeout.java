package io.quorate.call.internal;

/**
 * The timeout of a batch.
 *
 * @param ns its length
 * @param scope what it covers
 */
public record BatchTimeout(long ns, Scope scope) {

    /** What a timeout covers. */
    public enum Scope {
        /** Each key gets the time that is left. Once none is left, the rest fail without being started. */
        WHOLE_CALL,

        /**
         * Each key gets all of it, from its own start. The batch ends early only if keys have failed for a whole timeout and none has
         * succeeded. The first timeouts prove nothing, since only a few replicas may be lost.
         */
        EACH_KEY
    }

    boolean isPerKey() {
        return scope == Scope.EACH_KEY;
    }
}

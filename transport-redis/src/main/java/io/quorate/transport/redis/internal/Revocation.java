package io.quorate.transport.redis.internal;

import org.jspecify.annotations.Nullable;

/**
 * Why a store's vote was taken away. That is written into its identity: what gave it away may be gone by the next time that somebody looks, but the
 * writes that it lacks are not back.
 */
enum Revocation {
    ROLLED_BACK(
            1,
            "it was started from an old copy of its files, and lacks writes that it has acknowledged: start it on its"
                    + " latest files, or " + ServerChecks.REBUILD),
    REPLACED(
            2,
            "another store has taken its place in the ring: stop it if another server has replaced it; otherwise "
                    + ServerChecks.REBUILD),
    STARTED_WITHOUT_LOG(
            3,
            "it was started without its append-only file, and may lack writes that it has acknowledged: if that file"
                    + " is intact, restart it with appendonly yes and appendfsync always in its configuration;"
                    + " otherwise " + ServerChecks.REBUILD),
    /** Replaced while it had its vote, so that its successor needs no other source. */
    HANDED_OVER(
            4,
            "another store has taken its place in the ring: stop it once quorate redis rebuild has given that one its vote"),
    WENT_BACK(6, "its data was replaced by an older copy while it ran: " + ServerChecks.REBUILD),
    /** {@code ledger.lua} writes this one. */
    EVICTED(
            5,
            "it has evicted keys, and may lack writes that it has acknowledged: set maxmemory-policy noeviction, leave"
                    + " free memory below maxmemory, and " + ServerChecks.REBUILD);

    private final long code;
    private final String text;

    Revocation(final long code, final String text) {
        this.code = code;
        this.text = text;
    }

    static @Nullable Revocation of(final long code) {
        for (final Revocation one : values()) {
            if (one.code == code) {
                return one;
            }
        }
        return null;
    }

    /** As on the server. */
    long code() {
        return code;
    }

    /** The cause and the fix. */
    String text() {
        return text;
    }
}

package io.quorate.load.internal.check;

import java.util.Map;

/**
 * Results of a check.
 *
 * <p><b>Threads.</b> A copy, owned by the caller.
 *
 * @param mode how much was asked
 * @param promised whether the cluster promised it
 * @param reads reads that were judged, warm-up included
 * @param violations how many of each kind; only kinds that occurred
 * @param staleness age of answers; of a cluster that promises the newest it has no stale ones
 * @param tooShort values too short to identify their writer; not judged
 * @param foreign values from before the load, on keys that it had not written yet; not judged
 * @param overruns reads judged by an upper bound only, because their value was written too many operations ago
 * @param hiddenWrites acknowledged writes that lost against a newer version by another writer; nothing is expected of them
 * @param overtaken reads that returned a newer version by another writer than what this run had written; not judged
 * @param newestForeign timestamp of the newest such version that a read has returned, 0 if none has
 * @param excused reads that found no value where a TTL or a delete in doubt allows that, so that a loss would look the same
 * @param otherLoadReads reads of keys that another load has changed meanwhile; not judged
 * @param otherRun the run number of that load, if there are such reads
 */
public record CheckSummary(
        CheckMode mode,
        boolean promised,
        long reads,
        Map<ViolationKind, Long> violations,
        Staleness staleness,
        long tooShort,
        long foreign,
        long overruns,
        long hiddenWrites,
        long overtaken,
        long newestForeign,
        long excused,
        long otherLoadReads,
        int otherRun) {

    /** {@return the number of violations of all kinds} */
    public long violationCount() {
        return violations.values().stream().mapToLong(Long::longValue).sum();
    }
}

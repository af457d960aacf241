package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;

import io.quorate.testkit.simulation.SourceBug.Check;
import java.util.List;

/** Bugs of a durable node's cache of records, one for each of its rules. */
final class RecordCacheBugs {
    private static final Check READS =
            script(RecordCacheStressTest.class, "shouldMissNothingThatWasAcknowledgedOrShownWhenReadsRaceWithWrites");
    private static final Check RIVALS =
            script(RecordCacheStressTest.class, "shouldShowOneRivalTheOtherWhenEachWritesAndThenReads");

    private static final Check ORDER =
            script(RecordCacheStressTest.class, "shouldShowAnEarlierWriteWhenALaterOneIsVisible");

    private static final Check COLD_READS =
            script(RecordCacheStressTest.class, "shouldMissNothingThatWasAcknowledgedWhenReadersFillTheCache");

    private static final Check WRAP =
            script(RecordCacheStressTest.class, "shouldShowWholeValuesWhenTheCacheFillsAmidWrites");

    private static final Check GROWTH = script(RecordCacheStressTest.class, "shouldShowNoDroppedKeyWhenTheCacheGrows");

    /** Some bugs show only if a thread pauses at the right place, which the scheduler alone does not cause in every run. */
    private static final String PAUSE = "java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);";

    private static final String END_OF_WRITE =
            "void endWrite(final long hash, final byte[] key, final int keyLength, final StoredRecord record) {";

    static final List<SourceBug> ALL = List.of(
            bug(
                    "ENTRY_OUTLASTS_A_WRITE",
                    READS,
                    in("RecordCache", "segment.records.evict(hash);", ""),
                    in("RecordCache", END_OF_WRITE, END_OF_WRITE + PAUSE)),
            bug(
                    "ENTRY_BEFORE_THE_SYNC",
                    READS,
                    in(
                            "Committer",
                            "cache.beginWrites(batch, changed);",
                            "cache.beginWrites(batch, changed); cache.beginWrites(batch, changed);"
                                    + " cache.endWrites(batch, changed, true);")),
            bug("FILL_AMID_A_WRITE", READS, in("RecordCache", "(int) stamp != 0 ||", "")),
            bug(
                    "FILL_AFTER_A_WRITE",
                    READS,
                    in("RecordCache", "segment.stamps[stampOf(hash)] == stamp", "true"),
                    in(
                            "RecordCache",
                            "if ((int) stamp != 0 ||",
                            "if ((int) stamp == 0) { " + PAUSE + " } if ((int) stamp != 0 ||")),
            bug(
                    "READ_OF_THE_VERSION_FILLS_AFTER_A_WRITE",
                    READS,
                    in(
                            "RecordCache",
                            "segment.stamps[stampOf(hash)] == stamp",
                            "(!wantValue || segment.stamps[stampOf(hash)] == stamp)"),
                    in(
                            "RecordCache",
                            "if ((int) stamp != 0 ||",
                            "if ((int) stamp == 0 && !wantValue) { " + PAUSE + " } if ((int) stamp != 0 ||")),
            bug(
                    "RING_GROWS_BY_A_PAGE_THAT_IT_HAS",
                    WRAP,
                    in("CacheSegment", "ringPages++;", "ring[ringPages] = ring[ringPages / 2]; ringPages++;")),
            bug(
                    "ORDER_OF_TWO_KEYS_LOST",
                    ORDER,
                    in("RecordCache", "segment.records.evict(hash);", ""),
                    in("RecordCache", END_OF_WRITE, END_OF_WRITE + PAUSE)),
            bug(
                    "EVICTED_ENTRY_RETURNS_WITH_GROWTH",
                    GROWTH,
                    in(
                            "CacheSegment",
                            "setEntry(to, to.at() + offset, hash, startAt(from, entry));",
                            "setEntry(to, to.at() + offset, hash, Math.abs(startAt(from, entry)));")),
            bug(
                    "FILL_WITH_A_STAMP_FROM_AFTER_THE_LOOKUP",
                    COLD_READS,
                    in("Reads", "miss.stamp,", "RecordCache.HIT - 1,"),
                    in(
                            "RecordCache",
                            "if ((int) stamp != 0 ||",
                            "if (stamp == HIT - 1) { " + PAUSE
                                    + " fill(hash, segmentOf(hash).stamps[stampOf(hash)], key, keyLength, record, wantValue); return; }"
                                    + " if ((int) stamp != 0 ||")),
            bug(
                    "OVERWRITTEN_RECORD_COUNTS_AS_INTACT",
                    WRAP,
                    in(
                            "CacheSegment",
                            "end - start <= (long) ringPages << CachePages.SHIFT",
                            "end - start <= (ringPages + 1L) << CachePages.SHIFT")),
            bug("PLACE_REUSED_FOR_A_LONGER_RECORD", READS, in("CacheSegment", "&& length <= placeLengthOf(last)", "")),
            bug(
                    "ABSENCE_OUTLASTS_A_WRITE",
                    RIVALS,
                    in("RecordCache", "segment.records.evict(hash);", ""),
                    in(
                            "RecordCache",
                            "segment.stamps[stampOf(hash)]--; if (fits(keyLength, record)) {",
                            "segment.stamps[stampOf(hash)]--; final StoredRecord old = segment.records.find(hash, key, keyLength);"
                                    + " if (fits(keyLength, record) && (old == null || old.isThere())) {")));

    private RecordCacheBugs() {}
}

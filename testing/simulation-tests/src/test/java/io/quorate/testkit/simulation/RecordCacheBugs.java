package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;

import io.quorate.testkit.simulation.SourceBug.Check;
import java.util.List;

/** Bugs of a durable node's cache of records and its filter of names, one for each of its rules. */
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

    private static final Check FILTERED_READS =
            script(RecordCacheStressTest.class, "shouldMissNothingWhenTheFilterAnswersForDroppedKeys");
    private static final Check FILTERED_ORDER =
            script(RecordCacheStressTest.class, "shouldShowAnEarlierWriteWhenTheFilterAnswersForNewKeys");
    private static final Check COLD_STORES =
            script(RecordCacheStressTest.class, "shouldCompareWithTheLatestVersionWhenStoresMissTheCache");
    private static final Check STEPS =
            script(RecordCacheStressTest.class, "shouldShowOneRivalTheOtherWhenTheirLoopsTakeTheSecondSteps");
    private static final Check NAMES =
            script(RecordCacheStressTest.class, "shouldCallNoStoredNameAbsentWhenNamesShareFingerprintsOverARestart");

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
                            "BatchDecider",
                            "cache.beginWrites(batch, changed);",
                            "cache.beginWrites(batch, changed); cache.beginWrites(batch, changed);"
                                    + " cache.endWrites(batch, changed, true);")),
            bug("FILL_AMID_A_WRITE", READS, in("RecordCache", "isAmidWrite(stamp) ||", "")),
            bug(
                    "FILL_AFTER_A_WRITE",
                    READS,
                    in("RecordCache", "segment.stamps[stampOf(hash)] == stamp", "true"),
                    in(
                            "RecordCache",
                            "if (isAmidWrite(stamp) ||",
                            "if ((int) stamp == 0) { " + PAUSE + " } if (isAmidWrite(stamp) ||")),
            bug(
                    "READ_OF_THE_VERSION_FILLS_AFTER_A_WRITE",
                    READS,
                    in(
                            "RecordCache",
                            "segment.stamps[stampOf(hash)] == stamp",
                            "(!wantValue || segment.stamps[stampOf(hash)] == stamp)"),
                    in(
                            "RecordCache",
                            "if (isAmidWrite(stamp) ||",
                            "if ((int) stamp == 0 && !wantValue) { " + PAUSE + " } if (isAmidWrite(stamp) ||")),
            bug(
                    "RING_GROWS_BY_A_PAGE_THAT_IT_HAS",
                    WRAP.orCrash(),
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
                            "if (isAmidWrite(stamp) ||",
                            "if (stamp == HIT - 1) { " + PAUSE
                                    + " fill(hash, segmentOf(hash).stamps[stampOf(hash)], key, keyLength, record, wantValue); return; }"
                                    + " if (isAmidWrite(stamp) ||")),
            bug(
                    "OVERWRITTEN_RECORD_COUNTS_AS_INTACT",
                    WRAP.orCrash(),
                    in(
                            "CacheSegment",
                            "end - start <= (long) ringPages << CachePages.SHIFT",
                            "end - start <= (ringPages + 1L) << CachePages.SHIFT")),
            bug(
                    "PLACE_REUSED_FOR_A_LONGER_RECORD",
                    READS.orCrash(),
                    in("CacheSegment", "&& length <= placeLengthOf(last)", "")),
            bug(
                    "NAME_ENTERS_AFTER_ITS_WRITE",
                    FILTERED_ORDER,
                    in("BatchCache", "names.add(batch.cacheHash(store));", ""),
                    in(
                            "BatchCache",
                            "if (isWritten && changed.hadRecord(i)",
                            "if (!changed.hadRecord(i)) { names.add(batch.cacheHash(store)); } if (isWritten && changed.hadRecord(i)"),
                    in("RecordCache", END_OF_WRITE, END_OF_WRITE + PAUSE)),
            bug(
                    "NAME_LEAVES_BEFORE_ITS_DROP",
                    FILTERED_READS,
                    in("BatchCache", "names.remove(batch.cacheHash(store));", ""),
                    in(
                            "BatchCache",
                            "cache.beginWrite(batch.cacheHash(store));",
                            "cache.beginWrite(batch.cacheHash(store)); if (batch.isDrop(store)) { names.remove(batch.cacheHash(store)); "
                                    + PAUSE + " }")),
            bug(
                    "FILTER_ANSWERS_BEFORE_ITS_SCAN",
                    NAMES,
                    in("NameFilter", "!isComplete ||", ""),
                    in("RangeScan", "onPlace.accept(place);", PAUSE + "onPlace.accept(place);")),
            bug("SCAN_ADDS_NO_NAMES", NAMES, in("RangeScan", "onPlace.accept(place);", "")),
            bug("FULL_BUCKET_ANSWERS", NAMES, in("NameFilter", "hasOverflowed = true;", "")),
            bug(
                    "NAMES_SHARE_A_FINGERPRINT",
                    NAMES,
                    in(
                            "NameFilter",
                            "final int at = found < 0",
                            "if (found >= 0) { return; } final int at = found < 0")),
            bug(
                    "DROP_OF_AN_UNWRITTEN_NAME_TAKES_A_FINGERPRINT",
                    NAMES,
                    in("BatchCache", "isWritten && changed.hadRecord(i) &&", "")),
            bug(
                    "VERSION_ALONE_ANSWERS_A_GET",
                    READS,
                    in("RecordCache", "(wantValue && !found.isWhole())) { segment.missCount++;", "false) {")),
            bug(
                    "STORE_TAKES_A_LOOKUP_THAT_IS_UNDER_WAY_FOR_ABSENCE",
                    COLD_STORES,
                    in("StoreQueue", "await(begun);", ""),
                    in("BatchCache", "names.isAbsent(batch.cacheHash(store))", "true")),
            bug(
                    "LOOKUP_FOR_A_STORE_FILLS_AFTER_A_WRITE",
                    COLD_STORES,
                    in("StoreQueue", "await(begun);", ""),
                    in(
                            "Reads",
                            "if (miss.reply != null) { found.showIn(",
                            "if (miss.reply == null) { " + PAUSE
                                    + " final long hash = RecordCache.hashOf(miss.token, miss.key, miss.keyLength);"
                                    + " cache.beginWrite(hash); cache.endWrite(hash, miss.key, miss.keyLength, found); } else { found.showIn(")),
            bug(
                    "LOOP_TAKES_THE_SECOND_STEP_BEFORE_THE_SYNC",
                    STEPS,
                    in(
                            "AtomicExchange",
                            "private boolean isSecondStep;",
                            "private boolean isSecondStep; final NodeReply early = new NodeReply();"),
                    in(
                            "AtomicExchange",
                            "engine.store(step, stepReply);",
                            "early.begin(null, new NoSink(), step); engine.store(step, early);"
                                    + " stepReply.setHeld(ReplicaReply.STORED, timestamp, writerId); stepReply.complete();"),
                    in(
                            "AtomicExchange",
                            "byte[] key() {",
                            "static final class NoSink implements ReplySink { public void onReply(NodeReply reply) {}"
                                    + " public void onFailure(NodeReply reply, int fate, int code, String detail) {} } byte[] key() {")),
            bug(
                    "ABSENCE_OUTLASTS_A_WRITE",
                    RIVALS,
                    in("RecordCache", "segment.records.evict(hash);", ""),
                    in(
                            "RecordCache",
                            "segment.stamps[stampOf(hash)]--; if (entry != null) {",
                            "segment.stamps[stampOf(hash)]--; final StoredRecord old = segment.records.find(hash, key, keyLength);"
                                    + " if (entry != null && (old == null || old.isThere())) {")));

    private RecordCacheBugs() {}
}

package io.quorate.scan.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.engine.internal.FakeMembers;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.transport.internal.fields.PageWriter;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Four members, of which three are the replicas of a key. The tests name members by their rank for the key, and the fourth is no replica. */
class PageMergeTest {
    private static final int MEMBERS = 4;
    private static final int NO_REPLICA = 3;
    private static final int WANTS = PageTerms.PLAIN | PageTerms.ATOMIC | PageTerms.VALUES;
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final String KEY = "k";

    private final FakeMembers members = new FakeMembers(MEMBERS);
    private final RingSnapshot ring = members.topology().ring();
    private final List<PageWriter> pages = Stream.generate(() ->
                    new PageWriter(new byte[0], new PageTerms(0, PageTerms.LAST_TOKEN, WANTS, PageTerms.USUAL_BYTES)))
            .limit(MEMBERS)
            .toList();
    private ScanQuorums quorums = ScanQuorumsTest.usualQuorumsOf(members.topology());
    private long replicaWallMs = NOW_MS;

    @AfterEach
    void closeMembers() {
        members.close();
    }

    @Test
    void shouldFindTheHighestVersionWhenAQuorumHoldsIt() {
        hold(KEY, 1, "old", 0);
        hold(KEY, 2, "new", 1, 2);

        assertEquals("found [k=new], open [], dead 0", mergeAll());
    }

    @Test
    void shouldLeaveAKeyToAGetWhenTooFewHoldItsHighestVersion() {
        hold(KEY, 1, "old", 0, 1);
        hold(KEY, 2, "new", 2);

        assertEquals("found [], open [k], dead 0", mergeAll());
    }

    @Test
    void shouldLeaveAKeyToAGetWhenItsDeleteIsInDoubt() {
        hold(KEY, 1, "old", 0, 1);
        hold(KEY, 2, null, 2);

        assertEquals("found [], open [k], dead 0", mergeAll());
    }

    @Test
    void shouldCountAKeyAsDeadWhenAQuorumHoldsItsDelete() {
        hold(KEY, 1, "old", 0);
        hold(KEY, 2, null, 1, 2);

        assertEquals("found [], open [], dead 1", mergeAll());
    }

    @Test
    void shouldIgnoreARecordWhenItsMemberIsNoReplica() {
        hold(KEY, 1, "stray", NO_REPLICA);

        assertEquals("found [], open [], dead 1", mergeAll());
    }

    @Test
    void shouldNotCountAHolderWhenItIsNoReplica() {
        hold(KEY, 1, "v", 0, NO_REPLICA);

        assertEquals("found [], open [k], dead 0", mergeAll());
    }

    @Test
    void shouldLeaveAValueToAGetWhenItIsTooLargeForThePage() {
        hold(KEY, 1, "v".repeat(PageTerms.USUAL_BYTES), 0, 1);

        assertEquals("found [], open [k], dead 0", mergeAll());
    }

    @Test
    void shouldTellAGetWhatItMustFindWhenItsQuorumMayMissAWrite() {
        hold(KEY, 7, "v", 0);
        assertNull(merge(PageTerms.LAST_TOKEN).next(1, NOW_MS).open().get(0).least());

        quorums = ScanQuorumsTest.quorumsOf(members.topology(), 2, 1, Consistency.QUORUM, WANTS);

        assertEquals(
                new Version(7, 1),
                merge(PageTerms.LAST_TOKEN).next(1, NOW_MS).open().get(0).least());
    }

    @Test
    void shouldFindAnAtomicKeyOnlyWhenAMajorityHasNoPromiseAboveIt() {
        holdAtomic(NOW_MS + 1, 0, 1, 2);
        settle(0);
        assertEquals("found [], open [k], dead 0", mergeAll());

        settle(1);
        assertEquals("found [k=v], open [], dead 0", mergeAll());
    }

    @Test
    void shouldLeaveAnAtomicKeyToAGetWhenAnyClockHasReachedItsExpiry() {
        holdAtomic(NOW_MS + 1, 0, 1);
        settle(0);
        settle(1);
        assertEquals(
                "found [], open [k], dead 0",
                describe(merge(PageTerms.LAST_TOKEN).next(1, NOW_MS + 1)));

        replicaWallMs = NOW_MS + 1;
        assertEquals("found [], open [k], dead 0", mergeAll());
    }

    @Test
    void shouldEndAtTheReachWhenPagesGoFurther() {
        final List<String> keys = keysByToken();
        keys.forEach(key -> hold(key, 1, "v", 0, 1));

        final PageMerge.Portion portion = merge(tokenOf(keys.get(1))).next(1, NOW_MS);

        assertEquals("found [" + keys.get(0) + "=v, " + keys.get(1) + "=v], open [], dead 0", describe(portion));
        assertEquals(tokenOf(keys.get(1)), portion.lastToken());
    }

    @Test
    void shouldGoOnBehindAPortionWhenItHasEnoughGets() {
        final List<String> keys = keysByToken();
        keys.forEach(key -> hold(key, 1, "v", 0));
        final PageMerge merge = merge(PageTerms.LAST_TOKEN);

        final PageMerge.Portion first = merge.next(2, NOW_MS);
        final PageMerge.Portion rest = merge.next(2, NOW_MS);

        assertEquals("found [], open " + keys.subList(0, 2) + ", dead 0", describe(first));
        assertEquals(tokenOf(keys.get(1)), first.lastToken());
        assertEquals("found [], open " + keys.subList(2, 3) + ", dead 0", describe(rest));
        assertEquals(PageTerms.LAST_TOKEN, rest.lastToken());
    }

    private List<String> keysByToken() {
        return Stream.of("a", "b", "c")
                .sorted(Comparator.comparing(this::tokenOf, Long::compareUnsigned))
                .toList();
    }

    /** A value of null is a delete. */
    private void hold(final String key, final long timestamp, final @Nullable String value, final int... ranks) {
        add(key, bytesOf(key), timestamp, value == null ? null : bytesOf(value), ranks);
    }

    private void holdAtomic(final long expiresAtMs, final int... ranks) {
        final Version version = new Version(1, 1);
        final Envelope state = new Envelope(
                new Entry(bytesOf("v"), version, expiresAtMs),
                new Lineage(List.of(version), Version.NONE),
                expiresAtMs);
        add(KEY, AtomicNames.stateOf(bytesOf(KEY)), 1, state.encode(), ranks);
    }

    private void add(
            final String key,
            final byte[] name,
            final long timestamp,
            final byte @Nullable [] value,
            final int... ranks) {
        final ReplyFields record = new ReplyFields();
        record.setHeld(value == null ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE, timestamp, 1);
        if (value != null) {
            record.wrapValue(ByteBuffer.wrap(value), 0, value.length);
        }
        for (final int rank : ranks) {
            pageOf(key, rank).add(tokenOf(key), name, record);
        }
    }

    private void settle(final int rank) {
        final PageWriter page = pageOf(KEY, rank);
        page.states().forEach(page::markSettled);
    }

    private PageWriter pageOf(final String key, final int rank) {
        final int slot = ring.slotOf(tokenOf(key));
        return pages.get(IntStream.range(0, MEMBERS)
                .filter(member -> ring.rankOf(slot, member) == (rank == NO_REPLICA ? -1 : rank))
                .findFirst()
                .orElseThrow());
    }

    private PageMerge merge(final long reach) {
        return new PageMerge(ring, quorums, pages.stream().map(this::answerOf).toArray(PageAnswer[]::new), reach, true);
    }

    private PageAnswer answerOf(final PageWriter page) {
        final byte[] records = new byte[page.records().remaining()];
        page.records().get(records);
        return new PageAnswer.Page(records, page.reach(), replicaWallMs, 0);
    }

    private String mergeAll() {
        return describe(merge(PageTerms.LAST_TOKEN).next(Integer.MAX_VALUE, NOW_MS));
    }

    private static String describe(final PageMerge.Portion portion) {
        return "found "
                + portion.found().stream()
                        .map(found -> textOf(found.key()) + "=" + textOf(Objects.requireNonNull(found.value())))
                        .toList()
                + ", open "
                + portion.open().stream().map(open -> textOf(open.key())).toList()
                + ", dead " + portion.deadCount();
    }

    private long tokenOf(final String key) {
        return ring.hash(bytesOf(key), 0, key.length());
    }

    private static byte[] bytesOf(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String textOf(final byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}

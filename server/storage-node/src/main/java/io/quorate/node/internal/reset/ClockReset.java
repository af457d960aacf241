package io.quorate.node.internal.reset;

import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.ClockResetStep.Kind;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.RingSnapshot;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives all versions from the future the present time, and then lowers the purge floor. It needs every member, and no client that writes.
 *
 * <p><b>Why no value changes.</b> Before a version is lowered anywhere, all replicas hold it or a higher one. So no older version can beat the
 * lowered copy. A higher one is from the future too, and has its turn later. Replicas are changed one after the other, so that a crash finds
 * the record at the others. A repair can only bring the same version back, so passes repeat until one finds nothing.
 *
 * <p><b>Why no old store returns.</b> All members note that they have taken part, before any of them lowers its floor.
 *
 * <p><b>Threads.</b> One; it blocks.
 */
public final class ClockReset {

    private static final int MAX_PASSES = 10;

    /** A right clock may have written what is less far ahead. */
    private static final long LIMIT_MS = HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;

    /** Each call returns when its effect is durable. */
    public interface Member {

        /** Adds a page of its records, and returns the start of the next one, or null. */
        byte @Nullable [] scan(byte[] start, List<PeerEntry> page) throws IOException;

        void apply(ClockResetStep step) throws IOException;
    }

    private interface Visitor {
        void visit(int member, List<PeerEntry> future, long nowMs) throws IOException;
    }

    private final RingSnapshot ring;
    private final List<? extends Member> members;
    private final LongSupplier wallClock;
    private final long number;
    private final long lastNumber;

    /** The members are in the order of the ring's nodes. {@code lastNumber} is that of the latest reset that any of them knows. */
    public ClockReset(
            final RingSnapshot ring,
            final List<? extends Member> members,
            final LongSupplier wallClock,
            final long lastNumber) {
        this.ring = ring;
        this.members = members;
        this.wallClock = wallClock;
        // By the clock, so that it also differs from a reset that was given up.
        this.number = Math.max(lastNumber + 2, wallClock.getAsLong());
        this.lastNumber = lastNumber;
    }

    /** The times of the records from the future, in milliseconds since 1970. Each replica counts. */
    public LongSummaryStatistics survey() throws IOException {
        return pass(LIMIT_MS, (member, future, nowMs) -> {});
    }

    /** Leaves a trace before {@link #run}, so that a later command knows of a reset that has ended early. Its number is never committed. */
    public void announce() throws IOException {
        for (final Member member : members) {
            member.apply(new ClockResetStep(Kind.JOIN, lastNumber + 1, wallClock.getAsLong(), List.of()));
        }
    }

    public void run() throws IOException {
        if (ring.nodeCount() > ring.replicaCount()) {
            pass(0, this::dropUnowned);
        }
        int passes = 0;
        do {
            if (++passes > MAX_PASSES) {
                throw new IOException("new versions from the future keep arriving: stop all clients");
            }
            // Waits for the pages of repairs, which a pass would not see.
            tellAll(Kind.REDATE);
        } while (pass(LIMIT_MS, (member, future, nowMs) -> redate(future, nowMs))
                        .getCount()
                > 0);
        tellAll(Kind.JOIN);
        tellAll(Kind.COMMIT);
    }

    private LongSummaryStatistics pass(final long minAheadMs, final Visitor visitor) throws IOException {
        final LongSummaryStatistics timesMs = new LongSummaryStatistics();
        for (int member = 0; member < members.size(); member++) {
            for (byte[] start = {}; start != null; ) {
                final List<PeerEntry> page = new ArrayList<>();
                start = members.get(member).scan(start, page);
                final long nowMs = wallClock.getAsLong();
                page.removeIf(record -> timeMsOf(record) - nowMs <= minAheadMs);
                page.forEach(record -> timesMs.accept(timeMsOf(record)));
                visitor.visit(member, page, nowMs);
            }
        }
        return timesMs;
    }

    private void redate(final List<PeerEntry> future, final long nowMs) throws IOException {
        final Map<Integer, List<PeerEntry>> byReplica = new TreeMap<>();

        for (final PeerEntry record : future) {
            final int slot = slotOf(record);
            for (int rank = 0; rank < ring.replicaCount(); rank++) {
                byReplica
                        .computeIfAbsent(ring.replica(slot, rank), replica -> new ArrayList<>())
                        .add(record);
            }
        }
        for (final Map.Entry<Integer, List<PeerEntry>> share : byReplica.entrySet()) {
            members.get(share.getKey()).apply(new ClockResetStep(Kind.COPY, number, nowMs, share.getValue()));
        }
        for (final Map.Entry<Integer, List<PeerEntry>> share : byReplica.entrySet()) {
            members.get(share.getKey()).apply(new ClockResetStep(Kind.REDATE, number, nowMs, share.getValue()));
        }
    }

    /** Such a record may have missed the key's later writes, and must not end up above them. */
    private void dropUnowned(final int holder, final List<PeerEntry> future, final long nowMs) throws IOException {
        final List<PeerEntry> unowned = future.stream()
                .filter(record -> ring.rankOf(slotOf(record), holder) < 0)
                .toList();
        if (!unowned.isEmpty()) {
            members.get(holder).apply(new ClockResetStep(Kind.DROP, number, nowMs, unowned));
        }
    }

    private void tellAll(final Kind kind) throws IOException {
        final ClockResetStep step = new ClockResetStep(kind, number, wallClock.getAsLong(), List.of());
        for (final Member member : members) {
            member.apply(step);
        }
    }

    private int slotOf(final PeerEntry record) {
        return ring.slotOf(ring.hash(record.key(), 0, record.key().length));
    }

    private static long timeMsOf(final PeerEntry record) {
        return HybridLogicalClock.wallMsOf(record.timestamp());
    }
}

package io.quorate.node.internal.memory;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Versions;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One key of a {@code MemoryEngine} with its highest version.
 *
 * <p><b>Threads.</b> {@link #read} is lock-free on any thread; {@link #store} holds the entry's monitor, which excludes
 * other writes of this key.
 */
public final class MemoryEntry {
    public static final int OVERHEAD_BYTES = 128;

    /*
     * A sequence lock. A writer makes the sequence odd, writes, and makes it even again. A reader copies, and accepts
     * its copy if the sequence was even before and is the same after. The fence after the odd sequence keeps the writes
     * after it, and the release of the even one keeps them before it. The reader's acquire and fence mirror both. A
     * copy that overlaps a write is harmless: its length is bounded by the array that was loaded with it, and it is
     * thrown away. A reader that keeps overlapping writes takes the monitor, so that it cannot starve.
     */
    private static final VarHandle SEQUENCE;
    private static final VarHandle VALUE;
    private static final VarHandle VALUE_LENGTH;

    static {
        try {
            final MethodHandles.Lookup lookup = MethodHandles.lookup();
            SEQUENCE = lookup.findVarHandle(MemoryEntry.class, "sequence", int.class);
            VALUE = lookup.findVarHandle(MemoryEntry.class, "value", byte[].class);
            VALUE_LENGTH = lookup.findVarHandle(MemoryEntry.class, "valueLength", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static final int TRIES_WITHOUT_LOCK = 16;
    /** Beyond that, the processor sees by itself that an array is being read. */
    private static final int PREFETCHED_BYTES = 1 << 10;

    private static final int CACHE_LINE_BYTES = 64;

    private static final int TOMBSTONE_LENGTH = -1;
    /** The key is absent, because its version was purged. */
    private static final int ABSENT_LENGTH = -2;
    /** The key is absent, and this entry is leaving its table: it accepts no more writes. */
    private static final int DROPPED_LENGTH = -3;

    /** The bytes that a remembered purged version takes. */
    private static final int PURGED_BYTES = 32;

    private static final byte[] NO_VALUE = new byte[0];

    /** A shorter value gets a new array if the unused space exceeds both this and three quarters of the old array. */
    private static final int KEEP_SPARE_BYTES = 256;

    private final byte[] place;
    private final int hash;
    private int sequence;
    private int valueLength;
    private long timestamp;
    private long writerId;
    private byte[] value;
    /** Guarded by the monitor. */
    private @Nullable Purged purged;

    /**
     * A purged version, linked to earlier ones. Without this record, a write-back in flight could bring it back.
     *
     * @param timestamp first half of the version
     * @param writerId second half of the version
     * @param earlier the version purged before it
     */
    private record Purged(
            long timestamp, long writerId, @Nullable Purged earlier) {}

    /** Creates an entry with its first version. Other threads cannot see it until it is added to a table. */
    public MemoryEntry(final int hash, final byte[] place, final ReplicaRequest request) {
        this.hash = hash;
        this.place = place;
        this.value = newBuffer(request.valueLength());
        if (isPurge(request)) {
            this.valueLength = ABSENT_LENGTH;
            this.purged = new Purged(request.timestamp(), request.writerId(), null);
            return;
        }
        this.timestamp = request.timestamp();
        this.writerId = request.writerId();
        copyValue(request, value);
        this.valueLength = isTombstone(request) ? TOMBSTONE_LENGTH : request.valueLength();
    }

    public int hash() {
        return hash;
    }

    /** Where the key lies on the ring, see {@link RingPlace}; not a copy. */
    public byte[] place() {
        return place;
    }

    boolean hasKey(final int otherHash, final byte[] otherKey, final int offset, final int length) {
        return hash == otherHash && Arrays.equals(place, Long.BYTES, place.length, otherKey, offset, offset + length);
    }

    /** Two fields, since the entry may lie in two cache lines. */
    int prefetchFields() {
        return hash + valueLength;
    }

    /** Loads a byte of each cache line, and returns their sum. It means nothing, so a write may overlap. */
    int prefetchArrays(final boolean withValue) {
        int sum = place[place.length - 1];
        final byte[] seen = value;
        if (withValue && seen.length > 0) {
            // No loop for a small value: the fewer instructions, the more keys the processor works on at once.
            final int last = Math.min(seen.length, PREFETCHED_BYTES) - 1;
            sum += seen[last] + seen[Math.max(0, last - CACHE_LINE_BYTES)];
            for (int at = last - 2 * CACHE_LINE_BYTES; at >= 0; at -= CACHE_LINE_BYTES) {
                sum += seen[at];
            }
        }
        return sum;
    }

    /** The space that the entry takes. Call it on a new entry, or under the monitor. */
    public long usedBytes() {
        long bytes = (long) OVERHEAD_BYTES + place.length - Long.BYTES + value.length;
        for (Purged at = purged; at != null; at = at.earlier()) {
            bytes += PURGED_BYTES;
        }
        return bytes;
    }

    public void read(final NodeReply reply, final boolean wantValue) {
        for (int i = 0; i < TRIES_WITHOUT_LOCK; i++) {
            final int before = (int) SEQUENCE.getAcquire(this);
            if ((before & 1) == 0) {
                copy(reply, wantValue);
                VarHandle.loadLoadFence();
                if ((int) SEQUENCE.getOpaque(this) == before) {
                    return;
                }
            }
            Thread.onSpinWait();
        }
        synchronized (this) {
            copy(reply, wantValue);
        }
    }

    /**
     * Stores a version if it is newer, and sets the outcome in the reply. Returns false and changes nothing if the
     * entry is dropped, the value is late, or there is no space.
     */
    public synchronized boolean store(final ReplicaRequest request, final NodeReply reply, final Capacity capacity) {
        if (valueLength == DROPPED_LENGTH) {
            return false;
        }
        final long newTimestamp = request.timestamp();
        final long newWriterId = request.writerId();
        final int order =
                valueLength == ABSENT_LENGTH ? 1 : Versions.compare(newTimestamp, newWriterId, timestamp, writerId);
        if (isPurge(request)) {
            return purge(newTimestamp, newWriterId, order == 0, reply, capacity);
        }
        if (StorageEngine.refusesLateValue(request.flags(), stateOf(valueLength), order > 0)) {
            return false;
        }
        if (order > 0 && !isPurged(newTimestamp, newWriterId)) {
            final int newLength = request.valueLength();
            final byte[] buffer = canReuseBuffer(newLength) ? value : newBuffer(newLength);
            if (buffer != value && !capacity.tryResize((long) buffer.length - value.length)) {
                return false;
            }
            setPrevious(request, reply);
            replace(request, buffer);
            reply.setHeld(ReplicaReply.STORED, newTimestamp, newWriterId);
        } else {
            setPrevious(request, reply);
            reply.setHeld(order == 0 ? ReplicaReply.EQUAL : ReplicaReply.KEPT_NEWER, timestamp, writerId);
        }
        return true;
    }

    /** Purges a version and makes sure that it is never accepted again. */
    private boolean purge(
            final long purgedTimestamp,
            final long purgedWriterId,
            final boolean isHeld,
            final NodeReply reply,
            final Capacity capacity) {
        if (!isPurged(purgedTimestamp, purgedWriterId)) {
            if (!capacity.tryResize(PURGED_BYTES - (isHeld ? value.length : 0))) {
                return false;
            }
            purged = new Purged(purgedTimestamp, purgedWriterId, purged);
        }
        if (isHeld) {
            final int before = beginChange();
            endChange(before, NO_VALUE, ABSENT_LENGTH, 0, 0);
        }
        reply.setHeld(ReplicaReply.STORED, timestamp, writerId);
        return true;
    }

    /**
     * Marks this entry as dropped if it holds the request's version, and sets the outcome in the reply. Returns
     * whether the caller has to remove it.
     */
    public synchronized boolean drop(final ReplicaRequest request, final NodeReply reply, final Capacity capacity) {
        final boolean isHeld = stateOf(valueLength) != ReplicaReply.ABSENT
                && request.timestamp() == timestamp
                && request.writerId() == writerId;
        if (isHeld) {
            capacity.removeEntry(usedBytes());
            endChange(beginChange(), NO_VALUE, DROPPED_LENGTH, 0, 0);
        }
        reply.setHeld(isHeld ? ReplicaReply.STORED : ReplicaReply.KEPT_NEWER, timestamp, writerId);
        return isHeld;
    }

    public synchronized boolean isDropped() {
        return valueLength == DROPPED_LENGTH;
    }

    private boolean isPurged(final long otherTimestamp, final long otherWriterId) {
        for (Purged at = purged; at != null; at = at.earlier()) {
            if (at.timestamp() == otherTimestamp && at.writerId() == otherWriterId) {
                return true;
            }
        }
        return false;
    }

    private void replace(final ReplicaRequest request, final byte[] buffer) {
        final int newLength = isTombstone(request) ? TOMBSTONE_LENGTH : request.valueLength();
        final boolean newBuffer = buffer != value;
        if (newBuffer) {
            copyValue(request, buffer);
        }
        final int before = beginChange();
        if (!newBuffer) {
            copyValue(request, buffer);
        }
        endChange(before, buffer, newLength, request.timestamp(), request.writerId());
    }

    private int beginChange() {
        final int before = sequence;
        SEQUENCE.setOpaque(this, before + 1);
        VarHandle.storeStoreFence();
        return before;
    }

    private void endChange(
            final int before,
            final byte[] buffer,
            final int newLength,
            final long newTimestamp,
            final long newWriterId) {
        VALUE.setOpaque(this, buffer);
        VALUE_LENGTH.setOpaque(this, newLength);
        timestamp = newTimestamp;
        writerId = newWriterId;
        SEQUENCE.setRelease(this, before + 2);
    }

    private void copy(final NodeReply reply, final boolean wantValue) {
        final byte[] seen = (byte[]) VALUE.getOpaque(this);
        final int seenLength = (int) VALUE_LENGTH.getOpaque(this);
        reply.setHeld(stateOf(seenLength), timestamp, writerId);
        reply.setValue(seen, 0, wantValue ? Math.max(0, Math.min(seenLength, seen.length)) : 0);
    }

    private void setPrevious(final ReplicaRequest request, final NodeReply reply) {
        final int state = stateOf(valueLength);
        reply.setPrevious(state, timestamp, writerId);
        if (state == ReplicaReply.VALUE && (request.flags() & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0) {
            reply.setValue(value, 0, valueLength);
        }
    }

    private boolean canReuseBuffer(final int length) {
        final int unused = value.length - length;
        return unused >= 0 && (unused <= KEEP_SPARE_BYTES || unused <= value.length / 4 * 3);
    }

    private static byte[] newBuffer(final int length) {
        return length == 0 ? NO_VALUE : new byte[length];
    }

    private static void copyValue(final ReplicaRequest request, final byte[] buffer) {
        // Without a value, the offset is unused.
        if (request.valueLength() > 0) {
            request.bytes().get(request.valueOffset(), buffer, 0, request.valueLength());
        }
    }

    private static int stateOf(final int length) {
        return length >= 0
                ? ReplicaReply.VALUE
                : length == TOMBSTONE_LENGTH ? ReplicaReply.TOMBSTONE : ReplicaReply.ABSENT;
    }

    public static boolean isPurge(final ReplicaRequest request) {
        return (request.flags() & ReplicaRequest.FLAG_PURGE) != 0;
    }

    private static boolean isTombstone(final ReplicaRequest request) {
        return (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
    }
}

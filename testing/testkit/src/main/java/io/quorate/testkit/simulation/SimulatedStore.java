package io.quorate.testkit.simulation;

import io.quorate.node.NodeReply;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.node.StoreFacts;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A durable engine on a {@link SimulatedDisk}. Every change is a log record. A reply, to a read or to a store, waits
 * until the record that it reports is synced.
 *
 * <p>Each record carries its length and a checksum. Recovery reads up to the first damaged record and cuts off the
 * rest. None of that was synced, because a sync covers everything before it.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedStore implements StorageEngine {

    private static final int LENGTH_AND_CHECKSUM = Integer.BYTES + Integer.BYTES;
    private static final int FIXED_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;
    private static final byte DROPPED = 2;
    private static final byte TOMBSTONE = 1;
    private static final byte VALUE = 0;
    private static final byte[] NO_VALUE = new byte[0];

    /**
     * A key's value and the end of its record in the log. {@code before} is the previous entry, kept while it may be
     * the last synced one. Entries are never compared.
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(
            Version version,
            boolean tombstone,
            byte[] value,
            int logEnd,
            @Nullable Entry before) {
        int state() {
            return tombstone ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE;
        }

        Entry withoutPrevious() {
            return new Entry(version, tombstone, value, logEnd, null);
        }
    }

    private final Map<byte[], Entry> entries = new TreeMap<>(Arrays::compareUnsigned);
    private final SimulatedFacts facts;
    private final SimulatedDisk disk;
    private final FaultPlan faults;
    private final String name;
    private final PlantedBug bug;
    private final long incarnationHigh;
    private final long incarnationLow;
    private final BiConsumer<String, Version> onPurgedTombstone;

    /** Opens the store, and recovers it from the disk. */
    SimulatedStore(
            final SimulatedDisk disk,
            final SimulatedFacts facts,
            final long incarnationHigh,
            final long incarnationLow,
            final FaultPlan faults,
            final String name,
            final PlantedBug bug,
            final BiConsumer<String, Version> onPurgedTombstone) {
        this.disk = disk;
        this.facts = facts;
        this.incarnationHigh = incarnationHigh;
        this.incarnationLow = incarnationLow;
        this.faults = faults;
        this.name = name;
        this.bug = bug;
        this.onPurgedTombstone = onPurgedTombstone;
        recover();
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        final Entry entry = entries.get(keyOf(request));
        final boolean damaged = entry != null && faults.strikes(FaultClass.BIT_ROT, name);
        if (damaged && bug != PlantedBug.DAMAGE_IS_ABSENT) {
            reply.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the record is damaged");
            return;
        }
        if (entry == null || damaged) {
            reply.setHeld(ReplicaReply.ABSENT, 0, 0);
            reply.complete();
            return;
        }
        reply.setHeld(
                entry.state(), entry.version().timestamp(), entry.version().writerId());
        if (request.kind() == ReplicaRequest.READ) {
            reply.setValue(entry.value(), 0, entry.value().length);
        }
        if (bug == PlantedBug.READ_BEFORE_SYNC) {
            reply.complete();
        } else {
            answer(entry, reply);
        }
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        if ((request.flags() & ReplicaRequest.FLAG_PURGE) != 0) {
            throw new UnsupportedOperationException("simulated clients do not purge");
        }
        final byte[] key = keyOf(request);
        final Entry held = entries.get(key);
        final Version version = new Version(request.timestamp(), request.writerId());
        if (held == null) {
            reply.setPrevious(ReplicaReply.ABSENT, 0, 0);
        } else {
            reply.setPrevious(
                    held.state(), held.version().timestamp(), held.version().writerId());
            if ((request.flags() & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0) {
                reply.setValue(held.value(), 0, held.value().length);
            }
        }
        if ((request.flags() & FLAG_FORGET) != 0) {
            drop(key, held, version, reply);
            return;
        }
        final int heldState = held == null ? ReplicaReply.ABSENT : held.state();
        final boolean isNewer = held == null || version.compareTo(held.version()) > 0;
        if (StorageEngine.refusesLateValue(request.flags(), heldState, isNewer)
                && bug != PlantedBug.LATE_VERSION_TAKEN) {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, MAY_BE_DELETED);
            return;
        }
        if (held != null && !bug.storeRule().replaces(held.version(), held.tombstone(), request)) {
            final int result = version.equals(held.version()) ? ReplicaReply.EQUAL : ReplicaReply.KEPT_NEWER;
            reply.setHeld(result, held.version().timestamp(), held.version().writerId());
            answer(held, reply);
            return;
        }
        final boolean tombstone = (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
        final byte[] value = new byte[request.valueLength()];
        if (value.length > 0) {
            request.bytes().get(request.valueOffset(), value);
        }
        final Entry before = held != null && disk.isSynced(held.logEnd()) ? held.withoutPrevious() : held;
        final int logEnd = disk.append(encode(key, version, tombstone ? TOMBSTONE : VALUE, value));
        final Entry stored = new Entry(version, tombstone, value, logEnd, before);
        entries.put(key, stored);
        reply.setHeld(ReplicaReply.STORED, version.timestamp(), version.writerId());
        answer(stored, reply);
    }

    private void drop(final byte[] key, final @Nullable Entry held, final Version version, final NodeReply reply) {
        if (held == null || !held.version().equals(version)) {
            reply.setHeld(ReplicaReply.KEPT_NEWER, 0, 0);
            reply.complete();
            return;
        }
        entries.remove(key);
        if (held.tombstone()) {
            onPurgedTombstone.accept(new String(key, StandardCharsets.US_ASCII), version);
        }
        reply.setHeld(ReplicaReply.STORED, 0, 0);
        disk.whenSynced(disk.append(encode(key, version, DROPPED, NO_VALUE)), reply::complete);
    }

    /** For a planted bug: drops all keys that the member does not replicate, until the next start. */
    void dropUnownedKeys(final RingSnapshot ring, final String member) {
        final int self = ring.indexOf(member);
        entries.keySet().removeIf(key -> {
            final int slot = ring.slotOf(ring.hash(key, 0, key.length));
            return IntStream.range(0, ring.replicaCount()).noneMatch(i -> ring.replica(slot, i) == self);
        });
    }

    private void answer(final Entry shown, final NodeReply reply) {
        if (bug == PlantedBug.ACK_BEFORE_SYNC) {
            reply.complete();
        } else {
            disk.whenSynced(shown.logEnd(), reply::complete);
        }
    }

    private static byte[] keyOf(final ReplicaRequest request) {
        final byte[] key = new byte[request.keyLength()];
        request.bytes().get(request.keyOffset(), key);
        return key;
    }

    private static byte[] encode(final byte[] key, final Version version, final byte type, final byte[] value) {
        final ByteBuffer log = ByteBuffer.allocate(LENGTH_AND_CHECKSUM + FIXED_BYTES + key.length + value.length);
        log.position(LENGTH_AND_CHECKSUM);
        log.put(type)
                .putLong(version.timestamp())
                .putLong(version.writerId())
                .putInt(key.length)
                .put(key)
                .put(value);
        final int payload = log.position() - LENGTH_AND_CHECKSUM;
        log.putInt(0, payload).putInt(Integer.BYTES, checksum(log.array(), LENGTH_AND_CHECKSUM, payload));
        return log.array();
    }

    private void recover() {
        final byte[] bytes = disk.read();
        final ByteBuffer log = ByteBuffer.wrap(bytes);
        int at = 0;
        int payload = payloadAt(bytes, at);
        while (payload > 0) {
            log.position(at + LENGTH_AND_CHECKSUM);
            at += LENGTH_AND_CHECKSUM + payload;
            final byte type = log.get();
            final Version version = new Version(log.getLong(), log.getLong());
            final byte[] key = new byte[log.getInt()];
            log.get(key);
            final byte[] value = new byte[at - log.position()];
            log.get(value);
            // Only writes that won were logged, so the last record of a key counts.
            if (type == DROPPED) {
                entries.remove(key);
            } else {
                entries.put(key, new Entry(version, type == TOMBSTONE, value, at, null));
            }
            payload = payloadAt(bytes, at);
        }
        disk.truncate(at);
    }

    /** Returns the payload length of the record at a position, or 0 if there is no intact record. */
    private static int payloadAt(final byte[] bytes, final int at) {
        final int bytesLeft = bytes.length - at - LENGTH_AND_CHECKSUM;
        if (bytesLeft < FIXED_BYTES) {
            return 0;
        }
        final ByteBuffer log = ByteBuffer.wrap(bytes);
        final int payload = log.getInt(at);
        final boolean whole = payload >= FIXED_BYTES
                && payload <= bytesLeft
                && log.getInt(at + Integer.BYTES) == checksum(bytes, at + LENGTH_AND_CHECKSUM, payload);
        return whole ? payload : 0;
    }

    private static int checksum(final byte[] bytes, final int offset, final int length) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        final NavigableMap<byte[], Map.Entry<byte[], Entry>> places = new TreeMap<>(Arrays::compareUnsigned);
        for (final Map.Entry<byte[], Entry> held : entries.entrySet()) {
            final byte[] key = held.getKey();
            places.put(RingPlace.of(KeyHash.XXH3_64.hash(key, 0, key.length), key, key.length), held);
        }
        final NodeReply shown = new NodeReply();
        int visited = 0;
        for (final Map.Entry<byte[], Map.Entry<byte[], Entry>> at :
                places.tailMap(start, true).entrySet()) {
            if (end.length > 0 && Arrays.compareUnsigned(at.getKey(), end) >= 0) {
                return null;
            }
            final Entry held = syncedOf(at.getValue().getValue());
            if (held == null) {
                continue;
            }
            shown.setHeld(
                    held.state(), held.version().timestamp(), held.version().writerId());
            shown.setValue(held.value(), 0, wantValues ? held.value().length : 0);
            if (visited++ == limitCount || !visitor.visit(at.getValue().getKey(), shown)) {
                return at.getKey();
            }
        }
        return null;
    }

    /** Returns the latest synced entry, or null. */
    private @Nullable Entry syncedOf(final Entry latest) {
        Entry entry = latest;
        while (entry != null && !disk.isSynced(entry.logEnd())) {
            entry = entry.before();
        }
        return entry;
    }

    @Override
    public long incarnationHigh() {
        return incarnationHigh;
    }

    @Override
    public long incarnationLow() {
        return incarnationLow;
    }

    @Override
    public StoreFacts facts() {
        return facts;
    }

    @Override
    public boolean syncsInOrder() {
        return true;
    }

    @Override
    public long entryCount() {
        return entries.size();
    }

    @Override
    public long usedBytes() {
        return entries.values().stream()
                .mapToLong(entry -> entry.value().length)
                .sum();
    }

    /** Does nothing: the disk stays. */
    @Override
    public void close() {}
}

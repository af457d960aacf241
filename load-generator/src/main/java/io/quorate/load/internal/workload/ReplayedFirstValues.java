package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceKeys;
import io.quorate.load.internal.trace.TraceReader;
import java.util.BitSet;

/**
 * The first values of the keys that a trace reads, and finds, before it writes them. Each is as long as that read says.
 *
 * <p>Keys outside the check's sample are remembered by a Bloom filter. It may take a new key for a known one, which then
 * gets no first value.
 */
final class ReplayedFirstValues implements FirstValues {

    private static final int PARTS_OF_HEAP = 4;
    private static final int FILTER_BITS_PER_KEY = 32;
    private static final int FILTER_HASHES = 4;

    private final Workload workload;
    private final TraceKeys keys;
    private final int shard;
    private final int shards;
    private final TraceReader reader;
    private final BitSet written = new BitSet();
    private final int filterBits;
    private final BitSet filter;
    private long operationsLeft;
    private int keysLeft;
    private long count;

    ReplayedFirstValues(final Workload workload, final Trace trace, final int shard, final int shards) {
        this.workload = workload;
        this.keys = trace.keys();
        this.shard = shard;
        this.shards = shards;
        this.operationsLeft = keys.oneIn() == 1 && keys.sampledReadFirst() == 0 ? 0 : trace.operations();
        final long maxBits = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP * Byte.SIZE);
        this.filterBits = keys.oneIn() == 1 ? 1 : (int) Math.min(maxBits, 1 + keys.all() * FILTER_BITS_PER_KEY);
        this.filter = new BitSet(filterBits);
        this.reader = trace.read();
    }

    @Override
    public int position() {
        return (int) Math.min(workload.preloadedKeys(), count * shards);
    }

    @Override
    public boolean next(final PlannedOperation into) {
        while (keysLeft > 0 || nextOperation()) {
            final int key = reader.keys() - keysLeft--;
            final long hash = reader.keyHash(key);
            if (reader.size() != TraceReader.MISS && Replay.owner(hash, shards) == shard && isFirstRead(hash)) {
                plan(key, keys.indexOf(hash), into);
                return true;
            }
        }
        return false;
    }

    private boolean nextOperation() {
        if (operationsLeft == 0 || !reader.next()) {
            return false;
        }
        operationsLeft--;
        keysLeft = reader.keys();
        return true;
    }

    private boolean isFirstRead(final long hash) {
        final int index = keys.indexOf(hash);
        if (index == TraceKeys.NOT_SAMPLED) {
            return addToFilter(hash) && reader.action().isRead();
        }
        if (index >= keys.sampledReadFirst() || written.get(index)) {
            return false;
        }
        written.set(index);
        return true;
    }

    /** Returns whether the key is surely new. */
    private boolean addToFilter(final long hash) {
        boolean isNew = false;
        long bits = hash;
        for (int i = 0; i < FILTER_HASHES; i++) {
            bits = Draws.next(bits);
            final int bit = Draws.below(bits, filterBits);
            isNew |= !filter.get(bit);
            filter.set(bit);
        }
        return isNew;
    }

    private void plan(final int key, final int index, final PlannedOperation into) {
        final long draw = -1 - count++;
        final int length = workload.recordedLength(draw, reader.size());
        into.set(Workload.preloadWriteId(Math.max(0, index)), draw, OperationType.PUT, index, length);
        reader.copyKey(key, into.keyOfLength(reader.keyLength(key)));
        if (into.value().length < length) {
            into.useValue(new byte[length]);
        }
        workload.fillValue(into);
    }

    @Override
    public void close() {
        reader.close();
    }
}

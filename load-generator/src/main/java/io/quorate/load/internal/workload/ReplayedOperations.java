package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.Action;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceException;
import io.quorate.load.internal.trace.TraceReader;

/** The operations of a trace, read while they are sent. */
final class ReplayedOperations implements Operations {

    private final Workload workload;
    private final Replay replay;
    private final Trace trace;
    private final Arrivals arrivals;
    private final int shard;
    private final int shards;
    private final TraceReader reader;
    /** One serves all operations in flight, since a target has copied a value when its call returns. */
    private byte[] value = new byte[0];

    private long index = -1;
    private long timeNs;
    private long beforeAtSameTime = -1;

    ReplayedOperations(
            final Workload workload, final Replay replay, final Arrivals arrivals, final int shard, final int shards) {
        this.workload = workload;
        this.replay = replay;
        this.trace = replay.trace();
        this.arrivals = arrivals;
        this.shard = shard;
        this.shards = shards;
        this.reader = trace.read();
    }

    @Override
    public long nextNs() {
        // A file that is still being recorded has more.
        if (index + 1 == trace.operations()) {
            return END;
        }
        if (!reader.next()) {
            throw new TraceException("the file has become shorter during the run: replay a copy of it");
        }
        index++;
        if (!replay.isTimed()) {
            return arrivals.nextNs();
        }
        beforeAtSameTime = reader.timeNs() == timeNs ? beforeAtSameTime + 1 : 0;
        timeNs = reader.timeNs();
        return (long) (trace.spreadNs(timeNs, beforeAtSameTime) / replay.speed());
    }

    @Override
    public boolean isOwn() {
        return shards == 1 || Replay.owner(reader.keyHash(0), shards) == shard;
    }

    @Override
    public OperationType type() {
        return Replay.type(reader.action());
    }

    @Override
    public void plan(final PlannedOperation into) {
        final boolean isPut = reader.action() == Action.PUT;
        final int length = isPut ? workload.recordedLength(index, reader.size()) : 0;
        into.set(index, index, type(), keyIndex(0), length);
        reader.copyKey(0, into.keyOfLength(reader.keyLength(0)));
        if (isPut) {
            if (value.length < length) {
                value = new byte[Math.max(length, workload.valueSizes().max())];
            }
            into.useValue(value);
            into.expireAfter(ttlMs());
            workload.fillValue(into);
        } else if (reader.action() == Action.MGET) {
            for (int key = 0; key < reader.keys(); key++) {
                reader.copyKey(key, into.addPart(keyIndex(key)).keyOfLength(reader.keyLength(key)));
            }
        }
    }

    /** Only the owner of a key knows what was written to it. */
    private int keyIndex(final int key) {
        final long hash = reader.keyHash(key);
        return key == 0 || Replay.owner(hash, shards) == shard
                ? trace.keys().indexOf(hash)
                : PlannedOperation.UNCHECKED;
    }

    /** Values age as fast as the trace is replayed. */
    private long ttlMs() {
        if (workload.ttlMs() > 0) {
            return workload.ttlMs();
        }
        return replay.isTimed() ? (long) Math.ceil(reader.ttlMs() / replay.speed()) : reader.ttlMs();
    }

    @Override
    public void close() {
        reader.close();
    }
}

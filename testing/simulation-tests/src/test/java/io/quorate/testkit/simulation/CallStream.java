package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.SECOND;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.simulation.LoadedCluster.Job;
import java.util.Locale;

/**
 * Calls of one kind and size, which all clients together start at random times. Rates are per second.
 *
 * @param number keeps its keys apart from those of other streams
 */
record CallStream(int number, Job job, int valueBytes, double rate) {
    private static final int REPLICAS = 3;
    private static final int KEYS_PER_STREAM = 1_000_000;
    private static final int KEYS_PER_CLIENT = 10_000;
    private static final int READ_KEYS = 8;
    private static final int WRITTEN_KEYS = 64;
    private static final double MOST_STORED_BYTES = 30e6;

    CallStream times(final double factor) {
        return new CallStream(number, job, valueBytes, rate * factor);
    }

    int keys() {
        return job == Job.BATCH ? LoadedCluster.BATCH_KEYS : 1;
    }

    /** A set needs a second one while its client knows no recent clocks. */
    int roundTrips() {
        return reads() ? 1 : 2;
    }

    /** For all nodes together, like the two rates of bytes. */
    double requestRate() {
        return rate * keys() * REPLICAS * (reads() || job == Job.SET ? 1 : 2);
    }

    double uploadRate() {
        return headerRate() + (reads() ? 0 : rate * keys() * REPLICAS * valueBytes);
    }

    double downloadRate() {
        final boolean asksOne = job == Job.GET && valueBytes >= EngineConfig.Reads.DEFAULT.largeValueBytes();
        return headerRate() + (reads() || job == Job.UPDATE ? rate * (asksOne ? 1 : REPLICAS) * valueBytes : 0);
    }

    private double headerRate() {
        return requestRate() * SimulatedConnection.HEADER_BYTES;
    }

    private boolean reads() {
        return job == Job.GET || job == Job.ATOMIC_GET;
    }

    /** Stores the values that its gets find. Only the first client learns their size by that. */
    void preload(final LoadedCluster load) {
        for (int key = 0; reads() && key < READ_KEYS; key++) {
            if (job == Job.GET) {
                load.store(number * KEYS_PER_STREAM + key, new byte[valueBytes]);
            } else {
                load.call(0, Job.SET, number * KEYS_PER_STREAM + key, new byte[valueBytes]);
                load.awaitCalls();
            }
        }
    }

    /** Lets every client use each of its keys once, so that it knows their sizes. */
    void rehearse(final LoadedCluster load) {
        final boolean knowsSize = job != Job.UPDATE && !reads();
        for (int call = 0; !knowsSize && call < (reads() ? READ_KEYS : writtenKeys(load)); call++) {
            for (int client = 0; client < load.clients.size(); client++) {
                load.call(client, job, keyOf(client, call), new byte[valueBytes]);
            }
            load.awaitCalls();
        }
    }

    private int keyOf(final int client, final int index) {
        return number * KEYS_PER_STREAM + (reads() ? index : client * KEYS_PER_CLIENT + index * keys());
    }

    /** Plans the calls of a period. Clients share only the keys that they read. */
    void offer(final LoadedCluster load, final SeededRandom random, final long fromNs, final long untilNs) {
        final byte[] value = new byte[valueBytes];
        final int[] written = new int[load.clients.size()];
        final double gapNs = SECOND / rate;
        for (long atNs = fromNs + random.exponential(gapNs); atNs < untilNs; atNs += random.exponential(gapNs)) {
            final int client = random.below(written.length);
            final int key = keyOf(client, reads() ? random.below(READ_KEYS) : written[client]++ % writtenKeys(load));
            load.clients.get(client).process().at(atNs, () -> load.call(client, job, key, value));
        }
    }

    /** So many that a key's next write comes after the end of its last one, and few enough for the heap. */
    private int writtenKeys(final LoadedCluster load) {
        final double affordable = MOST_STORED_BYTES / load.clients.size() / keys() / valueBytes;
        return (int) Math.max(
                Math.min(WRITTEN_KEYS, 4 + affordable), 2 * rate * load.timeoutNs / SECOND / load.clients.size());
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f %s/s of %d B", rate, job, valueBytes);
    }
}

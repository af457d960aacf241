package io.quorate.comparison.internal.jobs;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The keys and the value of all jobs. It does a job on a store, and checks the answer. Any thread may use it. */
final class JobInputs {

    static final int BATCH_KEYS = 100;
    static final int LARGE_KB = 100;
    static final String VALUE = "v".repeat(200);

    /** Random letters that differ between keys, so that compression flatters no store. */
    private static final List<String> VALUES = letters(4_093, VALUE.length());

    private static final List<String> LARGE_VALUES = letters(31, LARGE_KB * 1_000);

    /** There is one large value for this many small ones. */
    private static final int KEYS_PER_LARGE_KEY = 100;

    private final List<String> plain;
    private final List<byte[]> plainBytes;
    private final List<String> sessions;
    private final List<String> limits;
    private final List<String> large;
    private final AtomicLong newKeys = new AtomicLong();
    private final String newKeyPrefix;

    /**
     * Makes the keys.
     *
     * @param keyCount of each kind
     * @param client keeps the new keys of two clients of one cluster apart
     */
    JobInputs(final int keyCount, final Client client) {
        // ZooKeeper would take a slash for a folder.
        plain = keys("user-", keyCount);
        plainBytes =
                plain.stream().map(key -> key.getBytes(StandardCharsets.UTF_8)).toList();
        sessions = keys("session-", keyCount);
        limits = keys("limit-", keyCount);
        large = keys("large-", Math.max(JobComparison.MANY_THREADS, keyCount / KEYS_PER_LARGE_KEY));
        newKeyPrefix = "new" + client.ordinal() + "-";
    }

    private static List<String> letters(final int count, final int length) {
        return IntStream.range(0, count)
                .mapToObj(seed ->
                        new String(new Random(seed).ints(length, 'a', 'z' + 1).toArray(), 0, length))
                .toList();
    }

    private static String valueOf(final int key) {
        return VALUES.get(key % VALUES.size());
    }

    private static String largeValueOf(final int key) {
        return LARGE_VALUES.get(key % LARGE_VALUES.size());
    }

    private static List<String> keys(final String prefix, final int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    /** Writes the keys that the gets read, and those that the puts replace. */
    void preload(final BasicStore store, final Preload what) throws InterruptedException {
        if (what != Preload.NOTHING) {
            Lanes.forEach(plain.size(), i -> store.create(plain.get(i), valueOf(i)));
        }
        if (what == Preload.ALL) {
            Lanes.forEach(sessions.size(), i -> ((Store) store).putWithTtl(sessions.get(i), valueOf(i)));
            Lanes.forEach(large.size(), i -> store.create(large.get(i), largeValueOf(i)));
        }
    }

    byte[] anyPlainKey() {
        return plainBytes.get(ThreadLocalRandom.current().nextInt(plainBytes.size()));
    }

    /** Does a blocking job, which its client {@link Client#canDo can do}, on random keys. No other lane writes them, so no lock has a rival. */
    void run(final Job job, final BasicStore store, final int lane, final int laneCount) {
        final int key = anyKey(job == Job.LARGE_GET || job == Job.LARGE_PUT ? large : plain, lane, laneCount);
        switch (job) {
            case GET -> check(job, valueOf(key).equals(store.get(plain.get(key))));
            case PUT -> store.put(plain.get(key), valueOf(key));
            case NEW_KEY -> store.put(newKey(), VALUE);
            case BATCH -> getBatch((Store) store, Math.min(key, plain.size() - BATCH_KEYS));
            case BATCH_PUT -> putBatch((Store) store, key, laneCount);
            case LARGE_GET -> check(job, largeValueOf(key).equals(store.get(large.get(key))));
            case LARGE_PUT -> store.put(large.get(key), largeValueOf(key));
            case CLAIM -> check(job, store.claim(newKey(), VALUE));
            case PUT_WITH_TTL -> ((Store) store).putWithTtl(sessions.get(key), valueOf(key));
            case RATE_LIMIT -> check(job, ((Store) store).countCall(limits.get(key)) > 0);
            case LOCK -> check(job, store.lockAndUnlock(plain.get(key)));
            default -> throw new IllegalArgumentException(job + " does not block");
        }
    }

    private static int anyKey(final List<String> keys, final int lane, final int laneCount) {
        return ThreadLocalRandom.current().nextInt(keys.size() / laneCount) * laneCount + lane;
    }

    private String newKey() {
        return newKeyPrefix + newKeys.incrementAndGet();
    }

    private void getBatch(final Store store, final int first) {
        final List<@Nullable String> found = store.getAll(plain.subList(first, first + BATCH_KEYS));
        for (int i = 0; i < BATCH_KEYS; i++) {
            check(Job.BATCH, valueOf(first + i).equals(found.get(i)));
        }
    }

    /** Writes the next keys of the same lane. */
    private void putBatch(final Store store, final int first, final int laneCount) {
        final Map<String, String> entries = new HashMap<>(2 * BATCH_KEYS);
        for (int i = 0; i < BATCH_KEYS; i++) {
            final int key = (first + i * laneCount) % (plain.size() / laneCount * laneCount);
            entries.put(plain.get(key), valueOf(key));
        }
        store.putAll(entries);
    }

    private static void check(final Job job, final boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException(job.title() + " got a wrong answer");
        }
    }
}

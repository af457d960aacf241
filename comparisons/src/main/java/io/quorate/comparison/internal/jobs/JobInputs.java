package io.quorate.comparison.internal.jobs;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The keys and the value of all jobs. It does a job on a store, and checks the answer. Any thread may use it. */
final class JobInputs {

    static final int BATCH_KEYS = 100;
    static final String VALUE = "v".repeat(200);

    /** Random letters that differ between keys, so that compression flatters no store. */
    private static final List<String> VALUES =
            IntStream.range(0, 4_093).mapToObj(JobInputs::letters).toList();

    private final List<String> plain;
    private final List<byte[]> plainBytes;
    private final List<String> sessions;
    private final List<String> limits;
    private final List<String> locks;
    private final AtomicLong newKeys = new AtomicLong();
    private final String newKeyPrefix;

    /**
     * Makes the keys.
     *
     * @param keyCount of each kind
     * @param client keeps the new keys of two clients of one cluster apart
     */
    JobInputs(final int keyCount, final Client client) {
        plain = keys("user/", keyCount);
        plainBytes =
                plain.stream().map(key -> key.getBytes(StandardCharsets.UTF_8)).toList();
        sessions = keys("session/", keyCount);
        limits = keys("limit/", keyCount);
        locks = keys("lock/", keyCount);
        newKeyPrefix = "new" + client.ordinal() + "/";
    }

    private static String letters(final int seed) {
        return new Random(seed)
                .ints(VALUE.length(), 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static String valueOf(final int key) {
        return VALUES.get(key % VALUES.size());
    }

    private static List<String> keys(final String prefix, final int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    /** Writes the keys that the gets read, and those that the puts replace. */
    void preload(final Store store, final Preload what) throws InterruptedException {
        Lanes.forEach(what == Preload.NOTHING ? 0 : plain.size(), i -> {
            store.put(plain.get(i), valueOf(i));
            if (what == Preload.ALL) {
                store.putWithTtl(sessions.get(i), valueOf(i));
            }
        });
    }

    byte[] anyPlainKey() {
        return plainBytes.get(ThreadLocalRandom.current().nextInt(plainBytes.size()));
    }

    /** Does a blocking job on a random key. No other lane uses that key, so no lock has a rival. */
    void run(final Job job, final Store store, final int lane, final int laneCount) {
        final int key = ThreadLocalRandom.current().nextInt(plain.size() / laneCount) * laneCount + lane;
        switch (job) {
            case GET -> check(job, valueOf(key).equals(store.get(plain.get(key))));
            case PUT -> store.put(plain.get(key), valueOf(key));
            case NEW_KEY -> store.put(newKeyPrefix + newKeys.incrementAndGet(), VALUE);
            case BATCH -> {
                final int first = Math.min(key, plain.size() - BATCH_KEYS);
                final List<@Nullable String> found = store.getAll(plain.subList(first, first + BATCH_KEYS));
                for (int i = 0; i < BATCH_KEYS; i++) {
                    check(job, valueOf(first + i).equals(found.get(i)));
                }
            }
            case PUT_WITH_TTL -> store.putWithTtl(sessions.get(key), valueOf(key));
            case RATE_LIMIT -> check(job, store.countCall(limits.get(key)) > 0);
            case LOCK -> check(job, store.lockAndUnlock(locks.get(key)));
            default -> throw new IllegalArgumentException(job + " does not block");
        }
    }

    private static void check(final Job job, final boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException(job.title() + " got a wrong answer");
        }
    }
}

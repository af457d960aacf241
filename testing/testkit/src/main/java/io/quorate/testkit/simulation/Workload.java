package io.quorate.testkit.simulation;

import io.quorate.testkit.check.Operation;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses the clients' operations, keys and values, by seed. Threads: the simulation thread. */
final class Workload {

    private static final char FILLER = '.';
    private static final int LONGEST_VALUE_BYTES = 2_048;
    private static final int USUAL_VALUE_BYTES = 64;
    private static final double LONG_VALUE = 0.02;
    private static final double HOT_KEY = 0.5;
    private static final long[] TIMEOUTS_NS = {20_000_000, 200_000_000, 2_000_000_000};
    private static final long LONGEST_MEAN_THINK_NS = 8_000_000;
    private static final long MEAN_THINK_AFTER_FAILURE_NS = 100_000_000;

    private final List<String> keys = new ArrayList<>();
    private final Map<String, Integer> valueBytes = new LinkedHashMap<>();
    private final int lanesPerClient;
    private final int operationsPerLane;
    private final double getShare;
    private final double deleteShare;
    private final double meanThinkNs;
    private final int largestBatch;
    private int values;

    Workload(final SimulatedWorld world, final SimulationOptions options, final int largestBatch) {
        this.largestBatch = largestBatch;
        final SeededRandom random = world.random("workload");
        this.lanesPerClient = options.lanesPerClient();
        this.operationsPerLane = options.operationsPerLane();
        for (int i = 0; i < options.keyCount(); i++) {
            keys.add("key-" + i + '-' + random.below(1 << 16));
        }
        this.getShare = 0.2 + 0.6 * random.fraction();
        final double drawnDeleteShare = 0.3 * random.fraction();
        this.deleteShare = options.plantedBug().sharesVersions() ? 0 : drawnDeleteShare;
        this.meanThinkNs = random.fraction() * LONGEST_MEAN_THINK_NS;
    }

    List<String> keys() {
        return keys;
    }

    int lanesPerClient() {
        return lanesPerClient;
    }

    int operationsPerLane() {
        return operationsPerLane;
    }

    /** Half of the operations go to the first key; the rest are spread over all keys. */
    String key(final SeededRandom random) {
        return random.chance(HOT_KEY) ? keys.get(0) : keys.get(random.below(keys.size()));
    }

    boolean hasBatches() {
        return largestBatch > 1;
    }

    /** How many keys the next call has. */
    int callSize(final SeededRandom random) {
        return hasBatches() && random.below(2) == 0 ? 2 + random.below(largestBatch - 1) : 1;
    }

    Operation.Kind kind(final SeededRandom random) {
        if (random.chance(getShare)) {
            return Operation.Kind.GET;
        }
        return random.chance(deleteShare) ? Operation.Kind.DELETE : Operation.Kind.PUT;
    }

    /** After a failure a lane waits longer, so that it does not use up its operations while nothing can succeed. */
    long thinkNs(final boolean afterFailure, final SeededRandom random) {
        return random.exponential(afterFailure ? MEAN_THINK_AFTER_FAILURE_NS : meanThinkNs);
    }

    long timeoutNs(final SeededRandom random) {
        return TIMEOUTS_NS[random.below(TIMEOUTS_NS.length)];
    }

    /** Returns a unique name for a new value. The value's bytes are that name plus padding. */
    String newValue(final String writer, final SeededRandom random) {
        final String name = writer + '-' + ++values;
        final int maxBytes = random.chance(LONG_VALUE) ? LONGEST_VALUE_BYTES : USUAL_VALUE_BYTES;
        valueBytes.put(name, Math.max(name.length(), random.below(maxBytes + 1)));
        return name;
    }

    byte[] encode(final String valueName) {
        final StringBuilder text = new StringBuilder(valueName);
        while (text.length() < valueBytes.getOrDefault(valueName, 0)) {
            text.append(FILLER);
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the name of a value. If any byte is wrong, returns a name that no client has written. */
    String decode(final byte[] bytes) {
        final String text = new String(bytes, StandardCharsets.ISO_8859_1);
        final int end = text.indexOf(FILLER);
        final String valueName = end < 0 ? text : text.substring(0, end);
        return text.equals(new String(encode(valueName), StandardCharsets.ISO_8859_1)) ? valueName : "damaged " + text;
    }
}

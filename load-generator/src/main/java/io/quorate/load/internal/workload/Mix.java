package io.quorate.load.internal.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The proportions of the operation types. An insert is a put to a new key. {@code mget} reads 10 keys, and
 * {@code mget:25} reads 25. With {@code update} or {@code create}, the values of the load are documents, which gets read.
 *
 * <p><b>Threads.</b> Immutable. <b>Allocation.</b> None in {@link #choose} and {@link #insertsBefore}.
 */
public final class Mix {

    private static final int MAX_WEIGHT = 1_000_000;
    private static final String INSERT = "insert";
    private static final String MGET_OF = "mget:";
    private static final int USUAL_MGET_KEYS = 10;
    /** As many as etcd takes in one transaction. */
    private static final int MAX_MGET_KEYS = 128;

    private final OperationType[] types;
    private final int[] upTo;
    private final int insertWeight;
    private final int allWeights;
    private final int mgetKeys;
    private final String text;

    private Mix(final Map<OperationType, Integer> weights, final int insertWeight, final int mgetKeys) {
        this.mgetKeys = mgetKeys;
        types = new OperationType[weights.size()];
        upTo = new int[weights.size()];
        final List<String> parts = new ArrayList<>();
        int sum = 0;
        int i = 0;
        for (final Map.Entry<OperationType, Integer> entry : weights.entrySet()) {
            sum += entry.getValue();
            types[i] = entry.getKey();
            upTo[i++] = sum;
            final OperationType type = entry.getKey();
            parts.add((type == OperationType.MGET ? MGET_OF + mgetKeys : type.label()) + "=" + entry.getValue());
        }
        if (insertWeight > 0) {
            parts.add(INSERT + "=" + insertWeight);
        }
        this.insertWeight = insertWeight;
        allWeights = sum + insertWeight;
        text = String.join(",", parts);
    }

    /**
     * Reads a mix.
     *
     * @param text weights by operation, for example {@code get=95,put=5}; they need not add up to 100
     * @throws IllegalArgumentException if it is malformed; the message names what is wrong and what would be right
     */
    public static Mix parse(final String text) {
        final Map<OperationType, Integer> weights = new EnumMap<>(OperationType.class);
        int insertWeight = -1;
        int mgetKeys = USUAL_MGET_KEYS;
        for (final String part : text.split(",", -1)) {
            final int equals = part.indexOf('=');
            if (equals < 0) {
                throw malformed(text, "\"" + part + "\" has no weight");
            }
            final String label = part.substring(0, equals).strip();
            final OperationType type = label.equals(INSERT) ? null : type(text, label);
            if (type == null ? insertWeight >= 0 : weights.containsKey(type)) {
                throw malformed(text, label + " is given twice");
            }
            if (label.startsWith(MGET_OF)) {
                mgetKeys = new SpecText("mix", text, "write for example mget:25=10")
                        .whole("the number of keys of mget", label.substring(MGET_OF.length()), 1, MAX_MGET_KEYS);
            }
            final int weight = weight(text, label, part.substring(equals + 1).strip());
            if (type == null) {
                insertWeight = weight;
            } else {
                weights.put(type, weight);
            }
        }
        weights.values().removeIf(weight -> weight == 0);
        if (weights.isEmpty() && insertWeight <= 0) {
            throw malformed(text, "no operation has a weight above 0");
        }
        final Mix mix = new Mix(weights, Math.max(0, insertWeight), mgetKeys);
        if (mix.hasDocuments() && mix.changesPlainKeys()) {
            throw new IllegalArgumentException("mix=" + text + ": update and create work on documents, which put,"
                    + " insert, delete and rmw must not change; leave those out, or give them a run of their own");
        }
        return mix;
    }

    /** The proportions of counted operations. Each keeps a weight, however rare it is. */
    static Mix ofCounts(final Map<OperationType, Long> counts, final int mgetKeys) {
        final long divisor = (Collections.max(counts.values()) - 1) / MAX_WEIGHT + 1;
        final Map<OperationType, Integer> weights = new EnumMap<>(OperationType.class);
        counts.forEach((type, count) -> weights.put(type, (int) Math.max(1, count / divisor)));
        return new Mix(weights, 0, mgetKeys);
    }

    private static OperationType type(final String text, final String label) {
        final OperationType type = label.startsWith(MGET_OF) ? OperationType.MGET : OperationType.of(label);
        if (type != null) {
            return type;
        }
        throw malformed(
                text,
                "there is no operation \"" + label
                        + "\": use get, put, insert, delete, rmw, mget, cas, increment, lock, limit, update or create");
    }

    private static int weight(final String text, final String label, final String digits) {
        final int weight;
        try {
            weight = Integer.parseInt(digits);
        } catch (final NumberFormatException e) {
            throw malformed(text, "the weight of " + label + ", \"" + digits + "\", is not a whole number");
        }
        if (weight < 0 || weight > MAX_WEIGHT) {
            throw malformed(text, "the weight of " + label + " must be 0 to " + MAX_WEIGHT);
        }
        return weight;
    }

    private static IllegalArgumentException malformed(final String text, final String problem) {
        return new IllegalArgumentException(
                "mix=" + text + ": " + problem + "; use weights by operation, for example get=95,put=5");
    }

    /** Chooses the type of an operation that does not insert. */
    OperationType choose(final long bits) {
        final int draw = Draws.below(bits, upTo[upTo.length - 1]);
        int i = 0;
        while (draw >= upTo[i]) {
            i++;
        }
        return types[i];
    }

    /** Where the inserts are among the operations, from uniformly distributed bits; for {@link #insertsBefore}. */
    long insertPhase(final long bits) {
        return Draws.below(bits, allWeights);
    }

    /**
     * How many of the first so many operations insert a key: floor(operations p + u) where p is the share of the inserts and u is from 0 to
     * 1, in whole numbers, so that none is lost to rounding.
     */
    long insertsBefore(final long operations, final long phase) {
        return insertWeight == 0 ? 0 : (operations * insertWeight + phase) / allWeights;
    }

    /** {@return the most keys that one operation has} */
    public int maxKeysAtOnce() {
        return includes(OperationType.MGET) ? mgetKeys : 1;
    }

    /** {@return whether any operation changes something} */
    public boolean writes() {
        return included().stream().anyMatch(type -> type != OperationType.GET && type != OperationType.MGET);
    }

    /** {@return whether every operation inserts a key} */
    public boolean onlyInserts() {
        return insertWeight == allWeights;
    }

    /** {@return whether some operations insert keys} */
    public boolean hasInserts() {
        return insertWeight > 0;
    }

    /**
     * Whether an operation has a share.
     *
     * @return true if it occurs; an insert is a put
     */
    public boolean includes(final OperationType type) {
        if (type == OperationType.PUT && hasInserts()) {
            return true;
        }
        for (final OperationType included : types) {
            if (included == type) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether some operations work on counters} */
    public boolean hasCounters() {
        return included().stream().anyMatch(OperationType::isOnCounter);
    }

    /** {@return whether some operations write documents} */
    public boolean hasDocuments() {
        return includes(OperationType.UPDATE) || includes(OperationType.CREATE);
    }

    /** {@return whether the number of keys grows as long as the load lasts} */
    public boolean addsKeys() {
        return hasInserts() || includes(OperationType.CREATE);
    }

    /** {@return whether some operations work on the keys that a preload writes: plain keys, or documents in their place} */
    public boolean hasPlainKeys() {
        return included().stream().anyMatch(OperationType::isOnValue);
    }

    /** {@return the operation types that have a share} */
    public List<OperationType> included() {
        return Arrays.stream(OperationType.values()).filter(this::includes).toList();
    }

    /** The canonical form, which {@link #parse} reads. */
    @Override
    public String toString() {
        return text;
    }

    /** {@return whether it changes keys that a preload writes} */
    public boolean changesValues() {
        return changesPlainKeys() || includes(OperationType.UPDATE);
    }

    /** {@return whether it puts or deletes} */
    public boolean changesPlainKeys() {
        return includes(OperationType.PUT) || includes(OperationType.RMW) || includes(OperationType.DELETE);
    }
}

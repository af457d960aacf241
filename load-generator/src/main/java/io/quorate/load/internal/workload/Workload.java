package io.quorate.load.internal.workload;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Determines the type, key and value of each operation of a load.
 *
 * <p><b>Threads.</b> Immutable; any number of threads, each with a {@link PlannedOperation} of its own. <b>Units.</b> Bytes.
 * <b>Allocation.</b> None in {@link #plan}, except for updates. <b>Errors.</b> {@link IllegalArgumentException} when it is built, which names the value, the
 * limit and the fix.
 *
 * <p><b>Guarantee.</b> A pure function of the seed and the operation's index: two runs with one seed do the same to the same keys. A value of
 * {@link ValueStamp#BYTES} or more carries a {@link ValueStamp} whose write id is the index of the operation, or {@link #preloadWriteId}; a
 * shorter one does not tell who wrote it. All text is letters, digits, hyphens and underscores, which every server takes.
 *
 * <p><b>Traces.</b> With a {@link #replay}, types, keys and lengths come from a file. They can then be read only in order, by
 * {@link #operations} and {@link #firstValues}, and not by index.
 *
 * <p><b>Inserts.</b> Operations that insert take the keys from {@link #keyCount} on, one after the other. They are spread evenly (of any
 * number of consecutive operations, their share does so, give or take one), so that their number before any operation has a closed form.
 *
 * <p><b>Documents.</b> With updates or creates, the values of the load are {@link Documents}, under keys of another name. The key of a
 * create is not drawn: it has the run's number and one that is counted at the send, so it is new in any warm-up, shard or repetition.
 */
public final class Workload {

    /** The longest key that {@link Builder#keySize} takes. */
    public static final int MAX_KEY_SIZE = 65_535;

    private static final String KEY_PREFIX = "load-";

    /** As long as the other prefix. Most targets have one key space for counters and values. */
    private static final String COUNTER_PREFIX = "count";

    private static final String LOCK_PREFIX = "lock-";
    private static final String LIMIT_PREFIX = "limit";
    private static final String DOCUMENT_PREFIX = "docs-";
    private static final String CREATED_PREFIX = "made-";

    /** Of six bits each, for the run and the number in a created key. */
    private static final int RUN_DIGITS = 4;

    private static final int CREATED_DIGITS = 6;
    private static final int CREATED_KEY_SIZE = CREATED_PREFIX.length() + RUN_DIGITS + CREATED_DIGITS;
    private static final long DEFAULT_WINDOW_MS = 10_000;

    /** Scripts of Redis hold no more without loss. */
    private static final int OWNER_BITS = 52;

    private static final int MAX_KEY_DIGITS = 10;
    private static final int DECIMAL = 10;
    private static final long INSERT_SALT = 0x696E73657274L;
    private static final long LOAD_SALT = 0x6C6F6164L;
    /** Beyond the index of any operation of a load. */
    private static final long WARMING_DRAWS = 1L << 48;

    private static final long OWNER_SALT = 0x6F776E6572L;

    private final long mixedSeed;
    private final int runNumber;
    private final Mix mix;
    private final long insertPhase;
    private final int keyCount;
    private final KeyChoice keyChoice;
    private final KeyPicker picker;
    private final ValueSizes valueSizes;
    private final ValueText valueText;
    private final int keySize;
    private final byte[] plainPrefix;

    /** By the ordinal of the type. */
    private final byte[][] prefixes;

    private final Documents documents;
    private final int leastValueBytes;
    private final int mgetKeys;
    private final long ttlMs;
    private final @Nullable Replay replay;
    private final long firstWriteId;
    private final long firstIndex;
    private final long firstDraw;
    private final boolean isWarming;

    /**
     * Creates a workload of uniformly chosen keys and values of one length.
     *
     * @param keyCount how many keys there are, at least 1
     */
    public Workload(final long seed, final Mix mix, final int keyCount, final int valueBytes) {
        this(builder().seed(seed).mix(mix).keyCount(keyCount).valueSizes(ValueSizes.fixed(valueBytes)));
    }

    private Workload(final Builder builder) {
        builder.check();
        this.mixedSeed = Draws.mix(builder.seed);
        this.runNumber = builder.runNumber;
        this.mix = builder.mix;
        this.insertPhase = mix.insertPhase(Draws.mix(mixedSeed ^ INSERT_SALT));
        this.keyCount = builder.keyCount;
        this.keyChoice = builder.keyChoice == null ? KeyChoice.UNIFORM : builder.keyChoice;
        this.picker = keyChoice.picker(mixedSeed, keyCount);
        this.valueSizes =
                builder.valueSizes == null ? ValueSizes.fixed(Builder.DEFAULT_VALUE_BYTES) : builder.valueSizes;
        this.valueText = new ValueText(builder.seed, builder.compressible);
        this.keySize = builder.keyPrefix.length() + builder.keySize;
        this.prefixes = Arrays.stream(OperationType.values())
                .map(type -> (builder.keyPrefix + prefixOf(type, mix)).getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        this.plainPrefix = prefixes[OperationType.GET.ordinal()];
        this.documents = new Documents(runNumber);
        // A document without a stamp would forget its revision.
        this.leastValueBytes = mix.hasDocuments() ? ValueStamp.BYTES : 0;
        this.mgetKeys = mix.maxKeysAtOnce();
        this.ttlMs = builder.ttlMs;
        this.replay = builder.replay;
        this.firstWriteId = 0;
        this.firstIndex = 0;
        this.firstDraw = 0;
        this.isWarming = false;
    }

    private Workload(final Workload other, final long firstWriteId, final long firstIndex, final boolean isWarming) {
        this.mixedSeed = other.mixedSeed;
        this.runNumber = other.runNumber;
        this.mix = other.mix;
        this.insertPhase = other.insertPhase;
        this.keyCount = other.keyCount;
        this.keyChoice = other.keyChoice;
        this.picker = other.picker;
        this.valueSizes = other.valueSizes;
        this.valueText = other.valueText;
        this.keySize = other.keySize;
        this.plainPrefix = other.plainPrefix;
        this.prefixes = other.prefixes;
        this.documents = other.documents;
        this.leastValueBytes = other.leastValueBytes;
        this.mgetKeys = other.mgetKeys;
        this.ttlMs = other.ttlMs;
        this.replay = other.replay;
        this.firstWriteId = firstWriteId;
        this.firstIndex = firstIndex;
        this.firstDraw = isWarming ? WARMING_DRAWS : firstIndex;
        this.isWarming = isWarming;
    }

    private static String prefixOf(final OperationType type, final Mix mix) {
        return switch (type) {
            case GET, PUT, DELETE, RMW, MGET, UPDATE -> mix.hasDocuments() ? DOCUMENT_PREFIX : KEY_PREFIX;
            case CREATE -> CREATED_PREFIX;
            case CAS, INCREMENT -> COUNTER_PREFIX;
            case LOCK -> LOCK_PREFIX;
            case LIMIT -> LIMIT_PREFIX;
        };
    }

    /** {@return the operations that follow so many of these} So its inserts take new keys. */
    public Workload skipping(final long operations) {
        return new Workload(this, firstWriteId, firstIndex + operations, isWarming);
    }

    /** Gives an outlined operation the write id of another index. */
    public void renumber(final long index, final PlannedOperation outlined) {
        outlined.renumber(firstWriteId + index);
    }

    /** {@return how long locks and limits live, in milliseconds} */
    public long windowMs() {
        return ttlMs > 0 ? ttlMs : DEFAULT_WINDOW_MS;
    }

    /**
     * {@return a workload to run before this one, for any time} It has the same distributions and other draws, so it
     * does not fill caches with just the keys that come next. It neither adds nor removes keys: its inserts and deletes
     * are puts.
     */
    public Workload forWarming() {
        return new Workload(this, 0, 0, true);
    }

    /**
     * {@return the same operations, to follow others that the same check has seen}
     *
     * @param writeIds how many write ids those have used; these begin there
     */
    public Workload after(final long writeIds) {
        return new Workload(this, writeIds, firstIndex, isWarming);
    }

    /** {@return a builder with defaults for everything} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return a new object for {@link #plan} to fill, with space for the longest key and value} */
    public PlannedOperation newOperation() {
        return newOperation(1, Long.MAX_VALUE);
    }

    /** {@return one of so many operations in flight} If the heap is too small for each to keep an array for the longest value, long values are allocated. */
    public PlannedOperation newOperation(final int inFlight, final long heapBytes) {
        final long share = heapBytes / inFlight;
        // The collector may take twice the size for a large array, and the client needs space for its copies.
        final int kept = valueSizes.max() <= share / 4 ? valueSizes.max() : (int) (share / 16);
        return replay == null ? new PlannedOperation(keySize, kept) : newOutline();
    }

    /** {@return a new object that only {@link #outline} can fill, without space for key and value} */
    public PlannedOperation newOutline() {
        return new PlannedOperation(0, 0);
    }

    /**
     * Fills in what an operation does.
     *
     * @param index its place in the load, 0 for the first
     * @param into filled
     * @throws ArithmeticException if so many keys have been inserted that there is no number for the next; see {@link #maxKeys}
     */
    public void plan(final long index, final PlannedOperation into) {
        outline(index, into);
        fill(into);
    }

    /**
     * Fills in what an operation does, except for the bytes of key and value: all that it takes to know whose it is.
     *
     * @param index its place in the load, 0 for the first
     * @param into gets index, type, key index and length of the value
     * @throws ArithmeticException as {@link #plan}
     */
    public void outline(final long index, final PlannedOperation into) {
        final long inserted = mix.insertsBefore(firstIndex + index, insertPhase);
        final boolean isInsert = mix.insertsBefore(firstIndex + index + 1, insertPhase) > inserted;
        // The usual path does not look at isWarming, so code that was optimised while warming stays valid.
        final long draw = firstDraw + index;
        final int existing = inserted == 0 || isWarming ? keyCount : Math.toIntExact(keyCount + inserted);
        final OperationType drawn = isInsert ? OperationType.PUT : mix.choose(Draws.bits(mixedSeed, draw, Draws.TYPE));
        final OperationType type = drawn == OperationType.DELETE && isWarming ? OperationType.PUT : drawn;
        // Inserts add no counters or locks.
        final int choices = type.isOnValue() ? existing : keyCount;
        final int key =
                isInsert && !isWarming ? existing : picker.pick(draw, Draws.bits(mixedSeed, draw, Draws.KEY), choices);
        into.set(firstWriteId + index, draw, type, key, valueLength(draw, type));
        into.expireAfter(type.isOnValue() ? ttlMs : windowMs());
        if (type == OperationType.MGET) {
            addParts(draw, key, choices, into);
        }
    }

    private void addParts(final long draw, final int firstKey, final int choices, final PlannedOperation into) {
        into.addPart(firstKey);
        long bits = Draws.bits(mixedSeed, draw, Draws.MORE_KEYS);
        for (int i = 1; i < mgetKeys; i++) {
            bits = Draws.mix(bits + i);
            into.addPart(picker.pick(draw + i, bits, choices));
        }
    }

    /**
     * {@return a new cursor over the operations of an open loop, which the caller closes}
     *
     * @param shard this generator's number, from 0
     * @param shards how many generators there are
     */
    public Operations operations(final Schedule schedule, final int shard, final int shards) {
        return replay == null
                ? new DrawnOperations(this, schedule.arrivals(), shard, shards)
                : new ReplayedOperations(this, replay, schedule.arrivals(), shard, shards);
    }

    /**
     * {@return a new cursor over the puts that give one generator's keys their first values, which the caller closes}
     *
     * @param from index of the first key to write; 0 for a trace
     * @param shard this generator's number, from 0
     * @param shards how many generators there are
     */
    public FirstValues firstValues(final int from, final int shard, final int shards) {
        return replay == null
                ? new DrawnFirstValues(this, from, shard, shards)
                : new ReplayedFirstValues(this, replay.trace(), shard, shards);
    }

    /** The length of a value of a trace, which may not tell it. */
    int recordedLength(final long draw, final int size) {
        return size >= 0
                ? size
                : Objects.requireNonNull(replay).otherSizes().of(Draws.bits(mixedSeed, draw, Draws.SIZE));
    }

    int valueLength(final long draw, final OperationType type) {
        return type.writesValue()
                ? Math.max(leastValueBytes, valueSizes.of(Draws.bits(mixedSeed, draw, Draws.SIZE)))
                : 0;
    }

    /** {@return the length of the value that the preload gives a key} */
    public int preloadLength(final int keyIndex) {
        return valueLength(preloadWriteId(keyIndex), OperationType.PUT);
    }

    /** Fills in the bytes of key and value, after {@link #outline}. */
    public void fill(final PlannedOperation into) {
        writeKey(prefixes[into.type().ordinal()], into.keyIndex(), into.key());
        if (into.type() == OperationType.LOCK) {
            into.ownBy(1 + (Draws.mix(Draws.mix(runNumber) + into.index()) >>> (Long.SIZE - OWNER_BITS)));
        }
        for (int i = 0; i < into.parts(); i++) {
            writeKey(plainPrefix, into.part(i).keyIndex(), into.part(i).key());
        }
        fillValue(into);
        if (into.type() == OperationType.UPDATE) {
            into.changeBy(documents.changeOf(into));
        }
    }

    /** Gives a filled create its key: the one with this number among those that the run creates. */
    public void nameCreated(final long number, final PlannedOperation create) {
        writeCreatedKey(runNumber, number, create.key());
    }

    /** {@return the key with this number among those that a run creates} */
    public byte[] createdKey(final int run, final long number) {
        final byte[] key = keyOf(OperationType.CREATE, 0);
        writeCreatedKey(run, number, key);
        return key;
    }

    private void writeCreatedKey(final int run, final long number, final byte[] into) {
        final int runAt = prefixes[OperationType.CREATE.ordinal()].length;
        ValueStamp.digits(into, runAt, runAt + RUN_DIGITS, run);
        ValueStamp.digits(into, runAt + RUN_DIGITS, into.length, number);
    }

    /** {@return what its documents hold} */
    public Documents documents() {
        return documents;
    }

    void fillValue(final PlannedOperation into) {
        final int length = into.valueLength();
        if (replay == null) {
            into.makeRoomForValue();
        }
        if (length >= ValueStamp.BYTES) {
            valueText.write(into.draw(), into.value(), ValueStamp.BYTES, length);
            into.stamp().write(into.value(), length, runNumber, into.index(), into.keyIndex());
        } else {
            valueText.write(into.draw(), into.value(), 0, length);
        }
    }

    /**
     * Returns the key of a counter.
     *
     * @param key index of the key
     * @return a new array
     */
    public byte[] counterKey(final int key) {
        return keyOf(OperationType.INCREMENT, key);
    }

    /** Returns the key that operations of a type use. */
    public byte[] keyOf(final OperationType type, final int key) {
        final byte[] bytes = new byte[keySize];
        writeKey(prefixes[type.ordinal()], key, bytes);
        return bytes;
    }

    /**
     * Returns a plain key.
     *
     * @param key index of the key
     * @return a new array
     */
    public byte[] plainKey(final int key) {
        final byte[] bytes = new byte[keySize];
        writeKey(plainPrefix, key, bytes);
        return bytes;
    }

    private static void writeKey(final byte[] prefix, final int key, final byte[] into) {
        System.arraycopy(prefix, 0, into, 0, prefix.length);
        int rest = key;
        for (int i = into.length - 1; i >= prefix.length; i--) {
            into[i] = (byte) ('0' + rest % DECIMAL);
            rest /= DECIMAL;
        }
    }

    /**
     * Fills in the put that gives a key its first value, before the load.
     *
     * @param key index of the key
     * @param into filled; its index is {@link #preloadWriteId}
     */
    public void planPreload(final int key, final PlannedOperation into) {
        final long id = preloadWriteId(key);
        into.set(id, id, OperationType.PUT, key, valueLength(id, OperationType.PUT));
        fill(into);
    }

    /**
     * The write id of the value that a key has before the load.
     *
     * @param key index of the key
     * @return less than 0, while those of the load's operations are not
     */
    public static long preloadWriteId(final int key) {
        return -1L - key;
    }

    /**
     * The run that values name which are written once for many runs, whichever program wrote them.
     *
     * @return a run number, the same for the same seed
     */
    public static int loadRunNumber(final long seed) {
        return Draws.below(Draws.mix(LOAD_SALT + Draws.mix(seed)), ValueStamp.RUNS);
    }

    /**
     * Which of several generators deals with a key, so that one clock sees all that happens to it.
     *
     * @param key index of the key
     * @param shards how many generators there are, at least 1
     * @return 0 to {@code shards}, exclusive; each owns about as many keys as any other
     */
    public static int owner(final int key, final int shards) {
        return Draws.below(Draws.mix(OWNER_SALT + key), shards);
    }

    /** {@return the number of keys at the start; of a trace, those that have an index} */
    public int keyCount() {
        return keyCount;
    }

    /** {@return how many keys a preload writes, all generators together; of a trace it may be an estimate} */
    public int preloadedKeys() {
        return replay == null
                ? keyCount
                : (int) Math.min(Integer.MAX_VALUE, replay.trace().keys().allReadFirst());
    }

    /** {@return the index below which all keys have a value after a preload} */
    public int preloadedBelow() {
        return replay == null ? keyCount : replay.trace().keys().sampledReadFirst();
    }

    /** {@return the trace that it replays; null if its operations are drawn} */
    public @Nullable Replay replay() {
        return replay;
    }

    /**
     * How many keys there are in the end, with those that are inserted: all key indices are below.
     *
     * @param operations how many operations there will be at most
     * @return count
     * @throws IllegalArgumentException if there are not enough numbers for them; the message says what to do
     */
    public int maxKeys(final long operations) {
        final long most = keyCount + mix.insertsBefore(operations, insertPhase);
        if (most > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("mix=" + mix + " makes " + most + " keys out of keys=" + keyCount
                    + " in " + operations + " operations, and there can be " + Integer.MAX_VALUE
                    + "; lower the weight of insert, the rate or the duration");
        }
        return (int) most;
    }

    /** {@return the mix of the operations} */
    public Mix mix() {
        return mix;
    }

    /** {@return how operations choose their keys} */
    public KeyChoice keyChoice() {
        return keyChoice;
    }

    /** {@return the lengths of the values} */
    public ValueSizes valueSizes() {
        return valueSizes;
    }

    /** {@return the length of each key, in bytes} */
    public int keySize() {
        return keySize;
    }

    /** {@return how long the values live that the load writes, in milliseconds; 0 if they do not expire} */
    public long ttlMs() {
        return ttlMs;
    }

    /** {@return whether Quorate keeps its values in atomic keys} Only those can expire, or be updated atomically. */
    public boolean hasAtomicValues() {
        return ttlMs > 0
                || mix.hasDocuments()
                || (replay != null && replay.trace().expiringPuts() > 0 && !replay.needsPlainKeys());
    }

    /** {@return whether some values of the load expire} */
    public boolean hasTtls() {
        return ttlMs > 0 || (replay != null && replay.trace().expiringPuts() > 0);
    }

    /** {@return the run's number in the values, from {@link Builder#runNumber}} */
    public int runNumber() {
        return runNumber;
    }

    /** Describes a workload. <b>Threads.</b> One. */
    public static final class Builder {

        private static final int DEFAULT_KEYS = 10_000;
        private static final int DEFAULT_VALUE_BYTES = 128;

        private long seed;
        private int runNumber;
        private Mix mix = Mix.parse("get=95,put=5");
        private @Nullable KeyChoice keyChoice;
        private int keyCount = DEFAULT_KEYS;
        private @Nullable ValueSizes valueSizes;
        private double compressible;
        private String keyPrefix = "";
        private long ttlMs;
        private @Nullable Replay replay;
        private int keySize = KEY_PREFIX.length() + MAX_KEY_DIGITS;

        private Builder() {}

        /**
         * Decides all that is drawn.
         *
         * @param newSeed any number (default 0)
         */
        public Builder seed(final long newSeed) {
            seed = newSeed;
            return this;
        }

        /**
         * Says which run wrote the values.
         *
         * @param newRunNumber 0 to {@link ValueStamp#RUNS}, exclusive (default 0)
         */
        public Builder runNumber(final int newRunNumber) {
            runNumber = newRunNumber;
            return this;
        }

        /**
         * Sets the proportion of the operations.
         *
         * @param newMix the mix (default {@code get=95,put=5})
         */
        public Builder mix(final Mix newMix) {
            mix = newMix;
            return this;
        }

        /**
         * Sets the proportion of the operations; also keys and value sizes, unless {@link #keyChoice} and {@link #valueSizes} have set them.
         *
         * @param preset a workload by its name
         */
        public Builder preset(final Preset preset) {
            mix = preset.mix();
            if (keyChoice == null) {
                keyChoice = preset.keyChoice();
            }
            if (valueSizes == null) {
                valueSizes = preset.valueSizes();
            }
            return this;
        }

        /**
         * Sets how many keys there are at the start.
         *
         * @param newKeyCount at least 1 (default 10,000)
         */
        public Builder keyCount(final int newKeyCount) {
            keyCount = newKeyCount;
            return this;
        }

        /**
         * Sets which keys the operations are about.
         *
         * @param newKeyChoice the choice (default that of the preset, or uniform)
         */
        public Builder keyChoice(final KeyChoice newKeyChoice) {
            keyChoice = newKeyChoice;
            return this;
        }

        /**
         * Sets how long the values are.
         *
         * @param newValueSizes the lengths (default those of the preset, or {@code fixed:128})
         */
        public Builder valueSizes(final ValueSizes newValueSizes) {
            valueSizes = newValueSizes;
            return this;
        }

        /**
         * Sets the fraction of each value that repeats one byte, and so compresses to almost nothing. The other bytes are random, from 64
         * characters with 6 bits each. Compressors with entropy coding reduce them to three quarters, so 0.75 (1 - share) of the length is
         * left; others, such as LZ4, leave (1 - share).
         *
         * @param newCompressible 0 to 1 (default 0)
         */
        public Builder compressible(final double newCompressible) {
            compressible = newCompressible;
            return this;
        }

        /**
         * Sets the length of each key.
         *
         * @param newKeySize at least what {@code load-} and the digits of the highest key take, at most {@link #MAX_KEY_SIZE} (default 15)
         */
        public Builder keySize(final int newKeySize) {
            keySize = newKeySize;
            return this;
        }

        /** Puts ASCII text before each generated key, in addition to {@link #keySize} (default none). */
        public Builder keyPrefix(final String newKeyPrefix) {
            keyPrefix = newKeyPrefix;
            return this;
        }

        /**
         * Lets the values expire that the load writes. Those of a preload never do.
         *
         * @param newTtlMs how long they live, in milliseconds; 0 for ever (default)
         */
        public Builder ttlMs(final long newTtlMs) {
            ttlMs = newTtlMs;
            return this;
        }

        /**
         * Takes the operations from a trace, in place of mix, keys and value sizes. Call it after those.
         *
         * @param newReplay the trace
         */
        public Builder replay(final Replay newReplay) {
            replay = newReplay;
            mix = newReplay.mix();
            keyCount = Math.max(1, newReplay.trace().keys().sampled());
            keySize = newReplay.trace().keyLengths().max();
            valueSizes = newReplay.valueSizes();
            return this;
        }

        /**
         * Makes the workload.
         *
         * @return a new one
         * @throws IllegalArgumentException if a value is out of range, or the key choice names keys that there are not; the message names
         *     what is wrong and what would be right
         */
        public Workload build() {
            return new Workload(this);
        }

        private void checkDocuments() {
            if (ttlMs > 0) {
                throw new IllegalArgumentException("ttl with update or create: documents do not expire; leave it out");
            }
            if (valueSizes != null && valueSizes.max() < ValueStamp.BYTES) {
                throw new IllegalArgumentException("value-size=" + valueSizes + " must be at least " + ValueStamp.BYTES
                        + " with update or create: a document holds its revision and a checksum");
            }
            if (mix.includes(OperationType.CREATE) && keySize < CREATED_KEY_SIZE) {
                throw new IllegalArgumentException("key-size=" + keySize + " must be at least " + CREATED_KEY_SIZE
                        + " with create: a new key holds the run's number and its own");
            }
        }

        private void check() {
            if (keyCount < 1) {
                throw new IllegalArgumentException("keys=" + keyCount + " must be at least 1");
            }
            if (runNumber < 0 || runNumber >= ValueStamp.RUNS) {
                throw new IllegalArgumentException("runNumber=" + runNumber + " must be 0 to " + (ValueStamp.RUNS - 1));
            }
            if (!(compressible >= 0 && compressible <= 1)) {
                throw new IllegalArgumentException("compressible=" + compressible + " must be 0 to 1");
            }
            if (mix.hasDocuments()) {
                checkDocuments();
            }
            final int digits = mix.hasInserts()
                    ? MAX_KEY_DIGITS
                    : Integer.toString(keyCount - 1).length();
            final int least = KEY_PREFIX.length() + digits;
            if (replay == null && (keySize < least || keySize > MAX_KEY_SIZE)) {
                throw new IllegalArgumentException("key-size=" + keySize + " must be " + least + " to " + MAX_KEY_SIZE
                        + ": \"load-\" and " + digits + " digits are the least for keys=" + keyCount
                        + (mix.hasInserts() ? " and the inserted keys" : ""));
            }
        }
    }
}

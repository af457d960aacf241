package io.quorate.node.internal.history;

import io.quorate.node.StorageEngine;
import io.quorate.node.StoreFacts;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a store remembers of itself and of the stores of other members, as durably as its data.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that change something wait for the disk.
 */
public final class StoreRoster {
    private static final String FACT = "stores";
    private static final String SEPARATOR = " ";
    private static final int RECORD_FIELDS = 6;

    /** The start count of a retired store. No start reaches it, so only a later generation follows. */
    private static final long RETIRED = Long.MAX_VALUE;

    /** How much of its data a store has. */
    public enum Phase {
        /** It has never voted, and has accepted no write. */
        NEW,
        /** It lacks data. */
        JOINING,
        /** It has voted, and has lost nothing since, as far as it knows. */
        VOTED
    }

    /**
     * What a store's facts say about its data.
     *
     * @param phase how much of its data it has
     * @param completeEpoch the latest epoch for which it has all its keys
     * @param startCount the start in which it last voted, if it ever has
     */
    public record Summary(Phase phase, long completeEpoch, long startCount) {}

    private final Consumer<Roster> publisher;
    private final StoreFacts facts;
    /** Replaced as a whole. */
    private Map<String, StoreRecord> others = new TreeMap<>();

    /** Random number of this start. */
    private final long start;

    /**
     * The store as of its last vote. Only the next vote raises its start, so a rolled-back store stays detectable
     * however often it restarts.
     */
    private StoreRecord self;

    private Phase phase = Phase.NEW;
    private int number;
    /** The latest ring epoch of which the store has all data. */
    private long completeEpoch;

    private Standing standing = Standing.ASKING;
    private String progress = "starts";

    /**
     * Reads what the store remembers.
     *
     * @param publisher gets the roster after each change; called with this object locked, so that no change overtakes
     *     another
     */
    public StoreRoster(
            final StorageEngine engine, final String member, final Env env, final Consumer<Roster> publisher) {
        this.publisher = publisher;
        this.facts = engine.facts();
        this.start = env.random();
        this.self = new StoreRecord(
                member,
                engine.incarnationHigh(),
                engine.incarnationLow(),
                StoreRecord.FIRST_GENERATION,
                facts.bootCount(),
                start);
        this.number = notZero((int) env.random());
        final String known = facts.recall(FACT);
        if (known == null) {
            write();
        } else {
            read(known.split(SEPARATOR));
        }
    }

    private void read(final String[] words) {
        number = Integer.parseInt(words[0]);
        phase = Phase.valueOf(words[1]);
        for (int at = 2; at + RECORD_FIELDS <= words.length; at += RECORD_FIELDS) {
            final StoreRecord record = recordAt(words, at);
            if (record.member().equals(self.member())) {
                self = asOf(record.generation(), record.startCount(), record.start());
            } else {
                others.put(record.member(), record);
            }
        }
        completeEpoch = completeEpochOf(words);
    }

    /** 0 if an older release wrote the fact. */
    private static long completeEpochOf(final String[] words) {
        return (words.length - 2) % RECORD_FIELDS == 0 ? 0 : Long.parseLong(words[words.length - 1]);
    }

    /** Reads facts without changing them; null if no {@code StoreSync} has ever run on the store. */
    public static @Nullable Summary summaryOf(final StoreFacts facts) {
        final String known = facts.recall(FACT);
        final String[] words = known == null ? null : known.split(SEPARATOR, -1);
        if (words == null) {
            return null;
        }
        // The store's own record is the last one, and ends with the count and the random number of a start.
        final int recordsEnd = words.length - (words.length - 2) % RECORD_FIELDS;
        return new Summary(Phase.valueOf(words[1]), completeEpochOf(words), Long.parseLong(words[recordsEnd - 2]));
    }

    /** Whether the facts name a store of a member that is not retired. */
    public static boolean knowsStoreOf(final StoreFacts facts, final String member) {
        final String[] words =
                Objects.requireNonNullElse(facts.recall(FACT), "").split(SEPARATOR, -1);
        for (int at = 2; at + RECORD_FIELDS <= words.length; at += RECORD_FIELDS) {
            if (words[at].equals(member)) {
                return !isRetired(recordAt(words, at));
            }
        }
        return false;
    }

    private static StoreRecord recordAt(final String[] words, final int at) {
        return new StoreRecord(
                words[at],
                Long.parseLong(words[at + 1]),
                Long.parseLong(words[at + 2]),
                Integer.parseInt(words[at + 3]),
                Long.parseLong(words[at + 4]),
                Long.parseLong(words[at + 5]));
    }

    private void write() {
        final List<String> words = new ArrayList<>();
        words.add(Integer.toString(number));
        words.add(phase.name());
        for (final StoreRecord record : stores()) {
            words.add(record.member());
            words.add(Long.toString(record.high()));
            words.add(Long.toString(record.low()));
            words.add(Integer.toString(record.generation()));
            words.add(Long.toString(record.startCount()));
            words.add(Long.toString(record.start()));
        }
        words.add(Long.toString(completeEpoch));
        facts.remember(FACT, String.join(SEPARATOR, words));
    }

    public synchronized StoreRecord self() {
        return self;
    }

    public synchronized Phase phase() {
        return phase;
    }

    /** The known stores of other members. */
    public synchronized List<StoreRecord> others() {
        return List.copyOf(others.values());
    }

    /** The known store of a member, or null. */
    public synchronized @Nullable StoreRecord of(final String member) {
        return others.get(member);
    }

    /** Changes which requests the node serves. */
    public synchronized void setStanding(final Standing newStanding, final String newProgress) {
        standing = newStanding;
        progress = newProgress;
        publish();
    }

    /** Changes only the progress that the node reports. */
    public synchronized void setProgress(final String newProgress) {
        progress = newProgress;
        publish();
    }

    private void publish() {
        publisher.accept(new Roster(number, standing, progress, completeEpoch, stores()));
    }

    /** The stores of the other members, and this one. */
    synchronized List<StoreRecord> stores() {
        final List<StoreRecord> all = new ArrayList<>(others.values());
        all.add(self);
        return all;
    }

    /** Remembers stores, unless later ones are known. */
    public synchronized void learn(final List<StoreRecord> stores) {
        final Map<String, StoreRecord> next = new TreeMap<>(others);
        for (final StoreRecord store : stores) {
            final StoreRecord known = next.get(store.member());
            if (!store.member().equals(self.member()) && (known == null || store.isLaterThan(known))) {
                next.put(store.member(), store);
            }
        }
        if (!next.equals(others)) {
            remember(next, number);
            publish();
        }
    }

    /** Remembers that a member's store misses writes from now on. It counts as rolled back, so it joins if it returns. */
    public synchronized void retire(final String member) {
        final StoreRecord known = others.get(member);
        if (known != null) {
            learn(List.of(
                    new StoreRecord(member, known.high(), known.low(), known.generation(), RETIRED, known.start())));
        }
    }

    /** Whether a record is the result of {@link #retire}. */
    public static boolean isRetired(final StoreRecord store) {
        return store.startCount() == RETIRED;
    }

    /** Drops the stores of other members, because they belong to another cluster. */
    synchronized void dropOthers() {
        if (!others.isEmpty()) {
            remember(new TreeMap<>(), number);
            publish();
        }
    }

    /**
     * Remembers a member's new store and changes the roster number, in one durable step. Does nothing if this store
     * does not vote, or knows the same or a later generation of that member.
     */
    public synchronized void fence(final StoreRecord store) {
        final StoreRecord known = others.get(store.member());
        if (standing != Standing.VOTES) {
            return;
        }
        if (known != null && known.generation() >= store.generation()) {
            return;
        }
        final Map<String, StoreRecord> next = new TreeMap<>(others);
        next.put(store.member(), store);
        remember(next, notZero(number + 1));
        publish();
    }

    /** Changes both values, or neither if the disk fails. */
    private void remember(final Map<String, StoreRecord> newOthers, final int newNumber) {
        final Map<String, StoreRecord> othersBefore = others;
        final int numberBefore = number;
        others = newOthers;
        number = newNumber;
        boolean durable = false;
        try {
            write();
            durable = true;
        } finally {
            if (!durable) {
                others = othersBefore;
                number = numberBefore;
            }
        }
    }

    /** Whether the store is known to have all data of a ring. */
    public synchronized boolean isComplete(final long ringEpoch) {
        return completeEpoch >= ringEpoch;
    }

    /** Records that the store has all data of a ring. */
    public synchronized void complete(final long ringEpoch) {
        if (ringEpoch > completeEpoch) {
            change(phase, self, number, ringEpoch);
            publish();
        }
    }

    /**
     * Records that this store lacks data. Its generation distinguishes it from all earlier stores of its member. It
     * draws a new roster number, because a rolled-back store would otherwise repeat numbers that it has used.
     */
    public synchronized void join(final int generation) {
        change(
                Phase.JOINING,
                asOf(generation, self.startCount(), self.start()),
                notZero((int) (start >>> Integer.SIZE) + generation),
                0);
    }

    public synchronized void vote() {
        change(Phase.VOTED, asOf(self.generation(), facts.bootCount(), start), number, completeEpoch);
    }

    /** Changes all values, or none if the disk fails. */
    private void change(
            final Phase newPhase, final StoreRecord newSelf, final int newNumber, final long newCompleteEpoch) {
        final Phase phaseBefore = phase;
        final StoreRecord selfBefore = self;
        final int numberBefore = number;
        final long completeBefore = completeEpoch;
        phase = newPhase;
        self = newSelf;
        number = newNumber;
        completeEpoch = newCompleteEpoch;
        boolean durable = false;
        try {
            write();
            durable = true;
        } finally {
            if (!durable) {
                phase = phaseBefore;
                self = selfBefore;
                number = numberBefore;
                completeEpoch = completeBefore;
            }
        }
    }

    private StoreRecord asOf(final int generation, final long startCount, final long atStart) {
        return new StoreRecord(self.member(), self.high(), self.low(), generation, startCount, atStart);
    }

    private static int notZero(final int number) {
        return number == 0 ? 1 : number;
    }
}

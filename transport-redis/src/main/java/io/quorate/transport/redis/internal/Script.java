package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The Lua scripts that servers run, and the keys that they use beside those of the records. */
enum Script {
    /** Stores a record if it is newer. */
    STORE(3, "record.lua", "store.lua"),
    /** Does the same for several records. */
    BURST(3, "record.lua", "burst.lua"),
    /** Purges a version for good. */
    PURGE(2, "purge.lua"),
    /** Serves a request for an atomic key. */
    ATOMIC(3, "record.lua", "above.lua", "ledger.lua", "atomic.lua"),
    /** {@link #STORE} with an {@link Overdraft}, for tombstones and copies. */
    FULL_STORE(3, "record.lua", "reserve.lua", "full-store.lua", "store.lua"),
    /** {@link #ATOMIC} with an {@link Overdraft}. */
    FULL_ATOMIC(3, "record.lua", "above.lua", "ledger.lua", "reserve.lua", "full-atomic.lua", "atomic.lua"),
    /** Stores the tombstones of a sweep. */
    TOMBSTONES(2, "record.lua", "reserve.lua", "tombstones.lua"),
    /** Reads the marker. */
    MARKER(0, "ledger.lua", "marker.lua"),
    /** Gives a server a new identity. */
    CLAIM(4, "ledger.lua", "claim.lua", "marker.lua"),
    /** Gives a store a newer ring. */
    RING(3, "ledger.lua", "ring.lua", "marker.lua"),
    /** Updates a store's marks. */
    MARKS(7, "ledger.lua", "marks.lua", "marker.lua"),
    /** Sets a store's vote on atomic keys. */
    VOTE(2, "ledger.lua", "vote.lua", "marker.lua"),
    /** Reads the beginnings of a page of the states of atomic keys. */
    STATES(4, "states.lua"),
    /** Lists a page of old records. */
    OLD(4, "record.lua", "above.lua", "old.lua"),
    /** Raises the floor of ballots, and reads headers. */
    FLOOR(3, "record.lua", "above.lua", "ledger.lua", "floor.lua"),
    /** Deletes old records. */
    DELETE(3, "record.lua", "above.lua", "delete.lua"),
    /** Takes or keeps the turn to sweep. */
    TURN(2, "turn.lua"),
    /** Records the end of a sweep. */
    SWEPT(1, "ledger.lua", "swept.lua", "marker.lua"),
    /** Records that no earlier release is in use. */
    UPGRADED(0, "ledger.lua", "upgraded.lua", "marker.lua"),
    /** Reads a page of records. */
    PULL(3, "pull.lua"),
    /** Counts the records on a page of keys. */
    CENSUS(4, "census.lua");

    /** Key of a store's identity: epoch and UUID. */
    static final String ID_KEY = "quorate.id";

    /** Key of the ring, in the form of {@link io.quorate.ring.RingStateCodec}. */
    static final String RING_KEY = "quorate.ring";

    /** Key of the cluster's {@link Facts}. */
    static final String FACTS_KEY = "quorate.cluster";

    /** Key of a store's {@link Marks}. */
    static final String MARKS_KEY = "quorate.marks";

    /** Key of a store's {@link AtomicVote}. */
    static final String ATOMIC_KEY = "quorate.atomic";

    /** Key of a server's {@link Ledger}. */
    static final String LEDGER_KEY = "quorate.ledger";

    /** The keys of a {@link Marker}. */
    static final List<String> MARKER_KEYS = List.of(ID_KEY, RING_KEY, FACTS_KEY, MARKS_KEY, ATOMIC_KEY, LEDGER_KEY);

    /** The scripts that requests call by hash. */
    static final List<Script> OF_REQUESTS = List.of(STORE, BURST, PURGE, ATOMIC);

    @SuppressWarnings("ImmutableEnumChecker") // nobody changes it
    private final ScriptText usual;

    @SuppressWarnings("ImmutableEnumChecker") // a cache, since most of these forms are never sent
    private final Map<Overdraft, ScriptText> overdrawing = new ConcurrentHashMap<>();

    Script(final int arguments, final String... files) {
        final String text = Arrays.stream(files).map(ScriptText::read).collect(Collectors.joining());
        this.usual = new ScriptText(text, arguments);
    }

    /** The form whose writes a full server refuses. */
    ScriptText usual() {
        return usual;
    }

    /** The form that writes on a full server too. The script itself must bound what it adds. */
    ScriptText with(final Overdraft overdraft) {
        return overdrawing.computeIfAbsent(overdraft, way -> usual.after(way.prelude()));
    }

    RespWriter callOnMarker(final RespWriter writer) {
        return usual.callOnMarker(writer);
    }

    void load(final RespWriter writer) {
        usual.load(writer);
    }
}

package io.quorate.transport.redis;

import io.quorate.redis.RespWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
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

    private static final int KEYS = 2;

    private final String text;
    private final String hash;
    private final int arguments;

    @SuppressWarnings("ImmutableEnumChecker") // nobody changes it
    private final byte[] call;

    Script(final int arguments, final String... files) {
        this.text = Arrays.stream(files).map(Script::read).collect(Collectors.joining());
        this.hash = sha1(text);
        this.arguments = arguments;
        this.call = RespWriter.encode(3 + KEYS + arguments, "EVALSHA", hash, Integer.toString(KEYS));
    }

    /** Begins a call by hash; two keys and the arguments must follow. */
    RespWriter call(final RespWriter writer) {
        return writer.encoded(call);
    }

    /** Begins a call by hash; so many keys and arguments must follow. */
    RespWriter call(final RespWriter writer, final int keyCount, final int argumentCount) {
        return writer.command(3 + keyCount + argumentCount)
                .text("EVALSHA")
                .text(hash)
                .number(keyCount);
    }

    /** Begins a call with the script itself and the keys of the marker; the arguments must follow. */
    RespWriter callOnMarker(final RespWriter writer) {
        callWithText(writer, MARKER_KEYS.size());
        MARKER_KEYS.forEach(writer::text);
        return writer;
    }

    private RespWriter callWithText(final RespWriter writer, final int keys) {
        return writer.command(3 + keys + arguments).text("EVAL").text(text).text(Integer.toString(keys));
    }

    /** Makes the server know the script, without effect: no store has an identity of one byte. One reply. */
    void load(final RespWriter writer) {
        callWithText(writer, KEYS).text(ID_KEY).text(ID_KEY).text("?");
        for (int i = 1; i < arguments; i++) {
            writer.text("");
        }
    }

    private static String read(final String file) {
        try (InputStream source = Script.class.getResourceAsStream(file)) {
            if (source == null) {
                throw new IllegalStateException("the jar lacks " + file);
            }
            return new String(source.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }

    private static String sha1(final String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.US_ASCII)));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}

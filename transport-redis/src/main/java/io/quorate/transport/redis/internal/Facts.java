package io.quorate.transport.redis.internal;

import io.quorate.internal.files.ShellWord;
import io.quorate.ring.RingConfig;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.validation.internal.OptionChecks;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What all servers of a cluster know of it beside its ring. On a server, one line of text; a reader skips the fields that it does not know:
 *
 * <pre>
 *  cluster/1 store=TAG history=UUID write-quorum=2 prefix=q:
 * </pre>
 *
 * @param history drawn when the cluster is bootstrapped; it tells two clusters with the same addresses apart
 * @param writeQuorum the smallest W that clients use, or {@link #UNKNOWN_QUORUM}
 * @param keyPrefix what the names of all records begin with; null if nobody has named a prefix, so that each process uses its own
 */
public record Facts(UUID history, int writeQuorum, @Nullable String keyPrefix) {
    public static final int UNKNOWN_QUORUM = 0;

    private static final String KIND = "cluster/";
    private static final String FORMAT = KIND + 1;

    public Facts {
        OptionChecks.range("writeQuorum", writeQuorum, UNKNOWN_QUORUM, RingConfig.MAX_REPLICATION_FACTOR);
    }

    /**
     * Reads the facts of a store; null if there are none. Commands that do not know this key leave it behind when they give a server another store,
     * so it names the store that it is about.
     */
    static @Nullable Facts parse(final String text, final @Nullable StoreId store) {
        if (text.isEmpty()) {
            return null;
        }
        final String[] words = text.split(" ", -1);
        if (!words[0].equals(FORMAT)) {
            throw new IllegalArgumentException(words[0].startsWith(KIND) ? Marker.LATER_RELEASE : Marker.FOREIGN);
        }
        final Map<String, String> fields = new HashMap<>();
        for (final String word : words) {
            final int equals = word.indexOf('=');
            fields.put(word.substring(0, Math.max(0, equals)), word.substring(equals + 1));
        }
        if (store != null && !tag(store).equals(fields.get("store"))) {
            return null;
        }
        try {
            return new Facts(
                    UUID.fromString(field(fields, "history")),
                    Integer.parseInt(field(fields, "write-quorum")),
                    fields.get("prefix"));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(Marker.FOREIGN, e);
        }
    }

    private static String field(final Map<String, String> fields, final String name) {
        final String value = fields.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }

    private static String tag(final StoreId store) {
        return HexFormat.of().toHexDigits(store.tag());
    }

    /** The line on the server of this store. */
    String text(final StoreId store) {
        return FORMAT + " store=" + tag(store) + " history=" + history + " write-quorum=" + writeQuorum
                + (keyPrefix == null ? "" : " prefix=" + keyPrefix);
    }

    /** The prefix to use: the cluster's, if it has recorded one. */
    public static String keyPrefix(final @Nullable Facts facts, final RedisTransportOptions options) {
        return facts == null || facts.keyPrefix == null ? options.keyPrefix() : facts.keyPrefix;
    }

    /** The prefix to record: the cluster's, or else one that was told. Clients of a cluster that was told none may each name theirs. */
    public static @Nullable String prefixToRecord(final @Nullable Facts facts, final RedisTransportOptions options) {
        return (facts != null && facts.keyPrefix != null) || isPrefixTold(options) ? keyPrefix(facts, options) : null;
    }

    /** Whether a process was told a prefix. The default counts as none. */
    static boolean isPrefixTold(final RedisTransportOptions options) {
        return !options.keyPrefix().equals(RedisTransportOptions.DEFAULT.keyPrefix());
    }

    /** Why a process that was told a prefix must not use the cluster; null if it may. */
    public static @Nullable String prefixConflict(final @Nullable Facts facts, final RedisTransportOptions options) {
        final String told = options.keyPrefix();
        if (told.equals(keyPrefix(facts, options)) || !isPrefixTold(options)) {
            return null;
        }
        return "the cluster's key prefix is " + keyPrefix(facts, options) + " and not " + told
                + ": if its records have " + told + ", run quorate redis configure --redis-prefix " + ShellWord.of(told)
                + "; otherwise leave the prefix out";
    }

    /** How many of a key's replicas must be read to find every acknowledged write, given the recorded write quorum. */
    static int sourcesNeeded(final int replicas, final int writeQuorum) {
        final int majority = replicas / 2 + 1;
        // What a get has confirmed may be on no more than a majority, whatever W is.
        return replicas + 1 - (writeQuorum == UNKNOWN_QUORUM ? majority : Math.min(writeQuorum, majority));
    }

    public static void checkWriteQuorum(final int writeQuorum, final int replicationFactor) {
        if (writeQuorum < 1 || writeQuorum > replicationFactor) {
            throw new IllegalArgumentException(
                    "writeQuorum=" + writeQuorum + " must be 1 to the replication factor, " + replicationFactor);
        }
    }
}

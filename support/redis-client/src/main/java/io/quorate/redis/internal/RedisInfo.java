package io.quorate.redis.internal;

import io.quorate.internal.net.PeerText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a server says about itself when a connection is made.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> Fields that the server has not, or that it does not tell this user, are null.
 */
public final class RedisInfo {
    private final Map<String, String> fields = new LinkedHashMap<>();
    private final @Nullable String appendFsync;

    /** Parses the reply of {@code INFO}, empty if the server refused it. */
    RedisInfo(final String text, final @Nullable String appendFsync) {
        this.appendFsync = appendFsync;
        text.lines().forEach(line -> {
            final int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), PeerText.clean(line.substring(colon + 1)));
            }
        });
    }

    /** {@return what a later reply to {@code INFO} tells} */
    public static RedisInfo parse(final String text) {
        return new RedisInfo(text, null);
    }

    /** {@return whether the server told anything: a user without the right to {@code INFO} learns nothing} */
    public boolean isKnown() {
        return !fields.isEmpty();
    }

    /**
     * A field of {@code INFO}.
     *
     * @param name for example {@code run_id}
     * @return its text, or null
     */
    public @Nullable String field(final String name) {
        return fields.get(name);
    }

    /**
     * Compares a field of {@code INFO}.
     *
     * @param name for example {@code aof_enabled}
     * @param value for example {@code 1}
     * @return whether the server told this value
     */
    public boolean is(final String name, final String value) {
        return value.equals(fields.get(name));
    }

    /** {@return name and version of the server, for example {@code Redis 7.0.15}} */
    public String version() {
        final String valkey = fields.get("valkey_version");
        return valkey == null
                ? "Redis " + fields.getOrDefault("redis_version", "of unknown version")
                : "Valkey " + valkey;
    }

    /** {@return the setting {@code appendfsync}, or null if the user may not read it} */
    public @Nullable String appendFsync() {
        return appendFsync;
    }

    /** {@return what survives a crash of the server, for people} */
    public String persistence() {
        if (field("aof_enabled") == null) {
            return "unknown";
        }
        if (is("aof_enabled", "1")) {
            return "append-only file, appendfsync " + (appendFsync == null ? "unknown" : appendFsync);
        }
        // Without save points the server counts changes, but never saves.
        return "no append-only file: a crash loses what no snapshot holds";
    }

    /** {@return whether the server told enough for {@link #eviction}; a proxy may answer {@code INFO} with a few fields of its own} */
    public boolean tellsEviction() {
        return field("maxmemory_policy") != null || is("maxmemory", "0");
    }

    /**
     * {@return how the server evicts keys when its memory is full; null if it refuses writes then, or {@link
     * #tellsEviction does not tell}}
     */
    public @Nullable String eviction() {
        final String policy = fields.get("maxmemory_policy");
        return policy == null || policy.equals("noeviction") || is("maxmemory", "0") ? null : policy;
    }

    /** {@return why no client of this project can write to this server, with the fix; null if one can} */
    public @Nullable String problem() {
        if (is("cluster_enabled", "1") || is("redis_mode", "cluster") || is("server_mode", "cluster")) {
            return "it runs in cluster mode, and would move keys to other servers itself: set cluster-enabled no";
        }
        // Valkey has its own name for the field.
        if (is("redis_mode", "sentinel") || is("server_mode", "sentinel")) {
            return "it is a Sentinel, which stores no keys: give the address of the primary";
        }
        if (is("role", "slave")) {
            return "it is a read-only replica: give the address of its primary, " + field("master_host") + ":"
                    + field("master_port");
        }
        return is("loading", "1") ? "it is still loading its data: try again later" : null;
    }

    /** {@return how many keys all its databases hold} */
    public long keyCount() {
        return fields.entrySet().stream()
                .filter(field -> field.getKey().matches("db[0-9]+"))
                .mapToLong(field -> numberOf(field.getValue().replaceFirst("keys=([0-9]*).*", "$1")))
                .sum();
    }

    /** {@return the bytes that are left below {@code maxmemory}; empty if there is no limit, or the server does not tell} */
    public OptionalLong freeBytes() {
        return maxBytes() == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, maxBytes() - usedBytes()));
    }

    /** {@return its {@code maxmemory}; 0 if there is no limit, or the server does not tell} */
    public long maxBytes() {
        return numberOf(field("maxmemory"));
    }

    /** {@return the bytes that count against {@code maxmemory}; 0 if the server does not tell} */
    public long usedBytes() {
        return Math.max(0, numberOf(field("used_memory")) - numberOf(field("mem_not_counted_for_evict")));
    }

    static long numberOf(final @Nullable String text) {
        return text != null && text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }
}

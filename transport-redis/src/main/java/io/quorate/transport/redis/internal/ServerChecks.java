package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.transport.redis.RedisDurability;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a server may be a replica, by what it says about itself. Texts name the fix. */
public final class ServerChecks {
    static final String REBUILD = "give it the data of the others: quorate redis rebuild";

    private static final String OLDEST_VERSION = "6.2";
    private static final String ALWAYS = "set appendonly yes and appendfsync always";
    private static final int RUN_ID_DIGITS = 40;
    private static final int HALF_DIGITS = 16;

    private ServerChecks() {}

    /** Why a server cannot be a replica; null if it can. */
    static @Nullable String problem(final RedisInfo info) {
        final String problem = info.problem();
        if (problem != null) {
            return problem;
        }
        if (isOlder(info.field("redis_version"))) {
            return "it runs " + info.version() + ": Quorate needs Redis " + OLDEST_VERSION + " or newer, or Valkey";
        }
        // INFO lists the times of its I/O threads even while they rest, unlike io_threads_active.
        if (info.is("valkey_version", "9.1.0") && info.field("used_active_time_io_thread_1") != null) {
            return "it runs Valkey 9.1.0 with I/O threads, which sends broken replies under load: set io-threads 1";
        }
        final String eviction = info.eviction();
        // Records have no time to live, so the volatile policies never pick them.
        return eviction != null && eviction.startsWith("allkeys")
                ? "it deletes keys when its memory is full: set maxmemory-policy noeviction"
                : null;
    }

    private static boolean isOlder(final @Nullable String version) {
        final String[] parts = String.valueOf(version).split("\\.", -1);
        final String[] oldest = OLDEST_VERSION.split("\\.", -1);
        if (parts.length < 2 || !parts[0].matches("[0-9]{1,4}") || !parts[1].matches("[0-9]{1,4}")) {
            return false;
        }
        final int major = Integer.parseInt(parts[0]) - Integer.parseInt(oldest[0]);
        return major < 0 || (major == 0 && Integer.parseInt(parts[1]) < Integer.parseInt(oldest[1]));
    }

    /** Why a server has no vote, although it is a good one; null if it has. */
    public static @Nullable String lostVote(final @Nullable StoreId id, final RedisInfo info) {
        if (id == null) {
            return "it has lost its data, or was never in a ring: start it on its own directory, or " + REBUILD
                    + ", or begin a new, empty cluster: quorate redis init";
        }
        final Revocation revocation = id.revocation();
        if (revocation != null) {
            return revocation.text();
        }
        if (id.epoch() == 0) {
            return "it is being rebuilt, and has no vote until that is done: if nobody is rebuilding it, " + REBUILD;
        }
        if (id.isAssumedToBeKept()) {
            return null;
        }
        final String secret = secret(info);
        if (secret != null) {
            return secret;
        }
        if (id.isBound()) {
            return id.low() == process(info)
                    ? null
                    : "it was restarted, and may have lost acknowledged writes: " + REBUILD + ". To avoid that, "
                            + ALWAYS;
        }
        return isDurable(info)
                ? null
                : "it no longer keeps every acknowledged write (" + info.persistence() + "): " + ALWAYS + ", or "
                        + REBUILD;
    }

    /** Whether a store that relies on an append-only file is on a server that has none. */
    static boolean lacksItsLog(final @Nullable StoreId id, final RedisInfo info) {
        return id != null && id.epoch() != 0 && !id.isBound() && !id.isAssumedToBeKept() && info.is("aof_enabled", "0");
    }

    /** Why nobody can tell whether a server keeps its data; null if somebody can. */
    static @Nullable String secret(final RedisInfo info) {
        if (!info.isKnown() || (info.appendFsync() == null && info.is("aof_enabled", "1"))) {
            return "the user may not run INFO and CONFIG GET, so Quorate cannot tell whether the server keeps its data:"
                    + " grant +info and +config|get";
        }
        // Without run_id, no restart would be noticed.
        return info.field("run_id") != null && info.field("aof_enabled") != null && info.tellsEviction()
                ? null
                : "its INFO lacks run_id, aof_enabled or maxmemory_policy, so Quorate cannot tell whether the server keeps"
                        + " its data: connect to the server itself and not to a proxy, or vouch for it with durability="
                        + RedisDurability.ASSUMED;
    }

    /** How a server may lose acknowledged writes; null if it keeps them. */
    static @Nullable String riskOfLoss(final RedisInfo info) {
        if (!isDurable(info)) {
            return "it may lose acknowledged writes in a crash (" + info.persistence() + "): " + ALWAYS;
        }
        return hasReplicas(info)
                ? "it has replicas of its own, and a failover to one of them would lose acknowledged writes: remove"
                        + " them"
                : null;
    }

    /** Whether every acknowledged write survives a crash. */
    static boolean isDurable(final RedisInfo info) {
        return info.is("aof_enabled", "1") && "always".equals(info.appendFsync());
    }

    /**
     * Whether its append-only file may not exist yet. A server reports the file as on while it writes the first one, and keeps nothing until that is
     * done. It does not tell a first rewrite from a later one.
     */
    static boolean mayLackItsFirstLog(final RedisInfo info) {
        return info.is("aof_rewrite_in_progress", "1") || info.is("aof_rewrite_scheduled", "1");
    }

    private static boolean hasReplicas(final RedisInfo info) {
        return info.field("connected_slaves") != null && !info.is("connected_slaves", "0");
    }

    /** What operators should know about a server that works, or null. */
    static @Nullable String warning(final StoreId id, final RedisInfo info) {
        final List<String> warnings = new ArrayList<>();
        if (id.isBound()) {
            warnings.add("it may lose acknowledged writes in a crash (" + info.persistence()
                    + "), so it loses its vote when it restarts. To avoid that: appendonly yes, appendfsync"
                    + " always");
        }
        if (hasReplicas(info)) {
            warnings.add("it has " + info.field("connected_slaves")
                    + " replicas of its own, and a failover to one of them would lose acknowledged writes unnoticed:"
                    + " let"
                    + " Quorate replicate, and promote none");
        }
        return warnings.isEmpty() ? null : String.join("; ", warnings);
    }

    /** A number for the server's process: each start has another one. */
    static long process(final RedisInfo info) {
        final String runId = String.valueOf(info.field("run_id"));
        return runId.matches("[0-9a-f]{" + RUN_ID_DIGITS + "}")
                ? HexFormat.fromHexDigitsToLong(runId, 0, HALF_DIGITS)
                : runId.hashCode();
    }
}

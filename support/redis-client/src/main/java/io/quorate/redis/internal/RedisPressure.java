package io.quorate.redis.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code INFO} tells of the limits at which a server's users begin to suffer.
 *
 * @param losses counts of what it has dropped or refused for lack of memory, or for a failing disk
 * @param troubles other counts
 * @param alarms why it may refuse writes
 * @param warnings the limits that are near
 */
public record RedisPressure(
        Map<String, Long> losses, Map<String, Long> troubles, List<String> alarms, List<String> warnings) {
    private static final double NEAR = 0.8;

    /** Half of the default soft limit of a replica's output buffer. */
    private static final long LAG_BYTES = 32 << 20;

    private static final Pattern OFFSET = Pattern.compile("state=online,offset=([0-9]{1,18})");

    /** {@return what the server has told} */
    public static RedisPressure of(final RedisInfo info) {
        final Map<String, Long> losses = new TreeMap<>(Map.of(
                "evicted keys", number(info, "evicted_keys"),
                "evicted clients", number(info, "evicted_clients"),
                "writes refused for a failing disk", number(info, "errorstat_MISCONF"),
                "writes refused for lack of memory", number(info, "errorstat_OOM")));
        final Map<String, Long> troubles = new TreeMap<>(Map.of(
                "refused connections", number(info, "rejected_connections"),
                "connections dropped for their output buffers",
                        number(info, "client_output_buffer_limit_disconnections"),
                "full syncs of replicas", number(info, "sync_full"),
                "stalls for the append-only file", number(info, "aof_delayed_fsync")));
        final List<String> alarms = Stream.of("aof_last_write_status", "rdb_last_bgsave_status")
                .filter(field -> info.is(field, "err"))
                .map(field -> "it cannot write to its disk (" + field + ")")
                .toList();
        final List<String> warnings = new ArrayList<>();
        if (isNear(info, "used_memory_rss", "total_system_memory")) {
            warnings.add("it uses over 80% of its machine's memory, and may swap or be killed: set maxmemory");
        }
        if (isNear(info, "connected_clients", "maxclients")) {
            warnings.add("it has over 80% of maxclients, beyond which it refuses connections");
        }
        if (hasLaggingReplica(info)) {
            warnings.add(
                    "a replica is over 32 MiB behind, and is dropped at client-output-buffer-limit: lower the rate of writes");
        }
        return new RedisPressure(losses, troubles, alarms, warnings);
    }

    private static boolean hasLaggingReplica(final RedisInfo info) {
        return IntStream.iterate(0, i -> info.field("slave" + i) != null, i -> i + 1)
                .mapToObj(i -> OFFSET.matcher(String.valueOf(info.field("slave" + i))))
                .anyMatch(offset -> offset.find()
                        && number(info, "master_repl_offset") - Long.parseLong(offset.group(1)) > LAG_BYTES);
    }

    private static boolean isNear(final RedisInfo info, final String used, final String limit) {
        return number(info, limit) > 0 && number(info, used) > NEAR * number(info, limit);
    }

    private static long number(final RedisInfo info, final String field) {
        return RedisInfo.numberOf(String.valueOf(info.field(field)).replace("count=", ""));
    }
}

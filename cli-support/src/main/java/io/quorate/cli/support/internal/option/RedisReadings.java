package io.quorate.cli.support.internal.option;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.RedisSpace;
import io.quorate.transport.redis.internal.RedisWatch;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A {@link RedisWatch} for modules that do not know the Redis transport. It connects when it is first asked. */
public final class RedisReadings implements AutoCloseable {

    /** As {@link RedisWatch.Reading}. {@code freeBytes} is empty for a server without a limit. */
    public record Reading(
            String member,
            OptionalLong freeBytes,
            long keyCount,
            Map<String, Long> losses,
            Map<String, Long> troubles,
            List<String> alarms,
            List<String> warnings) {}

    private final RedisTransportOptions options;
    private @Nullable RedisWatch watch;
    private boolean isClosed;

    RedisReadings(final RedisTransportOptions options) {
        this.options = options;
    }

    /** {@return the readings of the members that answer} */
    public synchronized List<Reading> read(final List<NodeDescriptor> members) throws InterruptedException {
        if (isClosed) {
            return List.of();
        }
        if (watch == null) {
            watch = new RedisWatch(options);
        }
        return watch.read(members).stream().map(RedisReadings::copyOf).toList();
    }

    private static Reading copyOf(final RedisWatch.Reading told) {
        final RedisSpace space = told.space();
        return new Reading(
                told.member(),
                space == null ? OptionalLong.empty() : OptionalLong.of(space.freeBytes()),
                space == null ? 0 : space.keyCount(),
                told.losses(),
                told.troubles(),
                told.alarms(),
                told.warnings());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (watch != null) {
            watch.close();
        }
    }
}

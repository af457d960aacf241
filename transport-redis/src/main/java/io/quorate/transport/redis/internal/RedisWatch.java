package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisPressure;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks Redis replicas how they are, on connections of its own that it keeps.
 *
 * <p><b>Threads.</b> One at a time; methods block.
 *
 * @since 0.7.0
 */
public final class RedisWatch implements AutoCloseable {

    /**
     * What one server has told.
     *
     * @param member its name
     * @param space null if it has no limit
     * @param losses counts of what it has dropped or refused for lack of memory
     * @param troubles other counts
     * @param alarms why it refuses writes
     * @param warnings the limits that are near
     */
    public record Reading(
            String member,
            @Nullable RedisSpace space,
            Map<String, Long> losses,
            Map<String, Long> troubles,
            List<String> alarms,
            List<String> warnings) {}

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Operator operator;
    private final Map<NodeDescriptor, OperatorLink> links = new HashMap<>();

    /**
     * Opens no connection yet.
     *
     * @param options how to log in
     */
    public RedisWatch(final RedisTransportOptions options) {
        this.operator = new Operator(options);
    }

    /**
     * Asks the servers.
     *
     * @param members at the addresses that lead to them
     * @return those that answer
     * @throws InterruptedException if the thread is interrupted
     */
    public List<Reading> read(final Collection<NodeDescriptor> members) throws InterruptedException {
        final List<Reading> readings = new ArrayList<>();
        for (final NodeDescriptor member : members) {
            final OperatorLink link = links.computeIfAbsent(member, operator::dial);
            try {
                final RedisInfo info = link.currentInfo(TIMEOUT_NS);
                final RedisPressure pressure = RedisPressure.of(info);
                readings.add(new Reading(
                        member.name(),
                        info.freeBytes().isEmpty()
                                ? null
                                : new RedisSpace(member.name(), info.freeBytes().getAsLong(), info.keyCount()),
                        pressure.losses(),
                        pressure.troubles(),
                        pressure.alarms(),
                        pressure.warnings()));
            } catch (final IOException e) {
                links.remove(member);
                link.close();
            }
        }
        return readings;
    }

    @Override
    public void close() {
        operator.close();
    }
}

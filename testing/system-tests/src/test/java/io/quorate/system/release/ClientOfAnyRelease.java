package io.quorate.system.release;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.Consistency;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable client, as an application would write it. {@link ReleasedClient} loads this class together with the jar of a release, so it uses
 * only what every release has, and talks to the test in types of the JDK.
 */
public final class ClientOfAnyRelease
        implements Function<List<String>, Map<String, Object>>,
                BiConsumer<LongConsumer, LongConsumer>,
                BooleanSupplier,
                AutoCloseable {

    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final QuorateClient client;

    /** A class of its own, so that a release without Redis replicas never loads it. */
    private static final class Redis {
        static Transport transport() {
            return RedisTransport.create(RedisTransportOptions.DEFAULT);
        }
    }

    public ClientOfAnyRelease(final String target, final boolean onRedis, final Duration timeout) {
        this.client = QuorateClient.builder()
                .target(target)
                .transport(
                        onRedis
                                ? Redis.transport()
                                : GrpcTransport.create(GrpcTransportOptions.builder()
                                        .dialTimeout(PATIENT)
                                        .build()))
                .consistency(Consistency.LINEARIZABLE)
                .dialTimeout(PATIENT)
                .requestTimeout(timeout)
                .connect();
    }

    /** Takes kind, key and value, and gives end, value, timestamp, writer and error, as far as there are any. */
    @Override
    public Map<String, Object> apply(final List<String> call) {
        final Map<String, Object> answer = new HashMap<>();
        final String kind = call.get(0);
        final String key = call.get(1);
        try {
            if (kind.equals("GET")) {
                final GetResult found = client.get(key);
                final String text = found.text();
                if (text != null) {
                    answer.put("value", text);
                }
                add(found.version(), answer);
            } else {
                add(
                        kind.equals("PUT")
                                ? client.put(key, call.get(2)).version()
                                : client.delete(key).version(),
                        answer);
            }
            answer.put("end", "OK");
        } catch (final QuorateException e) {
            answer.put("end", !kind.equals("GET") && e.outcome() == Outcome.INDETERMINATE ? "INDETERMINATE" : "FAILED");
            answer.put("error", e.toString());
            add(e.version(), answer);
        }
        return answer;
    }

    private static void add(final @Nullable Version version, final Map<String, Object> answer) {
        if (version != null) {
            answer.put("timestamp", version.timestamp());
            answer.put("writer", version.writerId());
        }
    }

    /** Takes a turn as a {@link Rival}. */
    @Override
    public void accept(final LongConsumer tokens, final LongConsumer counts) {
        Rival.takeTurn(client, tokens, counts);
    }

    /** Whether every node is connected and well. */
    @Override
    public boolean getAsBoolean() {
        return client.nodes().stream().allMatch(node -> node.connected() && !node.sick() && node.failuresInRow() == 0);
    }

    @Override
    public void close() {
        client.close();
    }
}

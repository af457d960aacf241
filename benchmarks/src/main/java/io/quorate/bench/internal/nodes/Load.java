package io.quorate.bench.internal.nodes;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.bench.internal.Clients;
import io.quorate.bench.internal.Keys;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The keys, values and clients of a comparison. R and W are a majority. */
public final class Load {

    private static final int KEY_BYTES = 16;
    private static final int MAX_KEYS = 1 << 12;
    private static final int MIN_KEYS = 2;
    private static final int MAX_KEY_BYTES = 128;
    private static final int MAX_VALUE_BYTES = 1 << 20;
    private static final long STORE_BYTES = 96L << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_CONCURRENCY = 32;
    private static final int CONCURRENT_BYTES = 8 << 20;
    private static final long LARGE_IN_FLIGHT_BYTES = 1L << 30;

    private final int replicas;
    private final Keys keys;
    private final byte[] value;
    private final boolean binary;

    /**
     * Creates a load.
     *
     * @param replicas copies of each key
     * @param keys what is asked for
     * @param value of every key; not copied
     * @param binary whether values are larger than what clients take unless told otherwise
     */
    Load(final int replicas, final Keys keys, final byte[] value, final boolean binary) {
        this.replicas = replicas;
        this.keys = keys;
        this.value = value;
        this.binary = binary;
    }

    /**
     * Creates a load with as many keys as the nodes have space for, up to 2^12.
     *
     * @param replicas copies of each key
     */
    public static Load of(final int replicas, final int valueBytes) {
        int count = MAX_KEYS;
        while (count > MIN_KEYS && (long) count * valueBytes * replicas > STORE_BYTES) {
            count /= 2;
        }
        final byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        return new Load(
                replicas, new Keys(count, KEY_BYTES), value, valueBytes > KeyValuePolicy.ORIGINAL_MAX_VALUE_BYTES);
    }

    public int replicas() {
        return replicas;
    }

    /** {@return the keys} */
    public Keys keys() {
        return keys;
    }

    /** {@return the value of every key; not a copy} */
    public byte[] value() {
        return value;
    }

    /** A client over a transport, which is its own from now on, with every other option at its default, except those that N and large values need. */
    public QuorateClient connect(final List<String> addresses, final Transport transport) {
        return Clients.connect(builder(addresses).transport(transport), addresses.size());
    }

    /**
     * Puts every key, with long timeouts, since the nodes' JVM may be cold.
     *
     * @param addresses of the nodes
     * @param transport to them; closed afterwards
     */
    public void preload(final List<String> addresses, final Transport transport) {
        final int concurrency = Math.max(1, Math.min(MAX_CONCURRENCY, CONCURRENT_BYTES / Math.max(1, value.length)));
        try (QuorateClient client = builder(addresses)
                .transport(transport)
                .dialTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .attemptTimeout(TIMEOUT)
                .batchConcurrency(concurrency)
                .connect()) {
            final List<byte[]> all = new ArrayList<>();
            for (int i = 0; i < keys.count(); i++) {
                all.add(keys.copy(i));
            }
            client.putAllBytes(all, Collections.nCopies(all.size(), value), CallOptions.DEFAULT);
        }
    }

    private QuorateClientBuilder builder(final List<String> addresses) {
        final int quorum = replicas / 2 + 1;
        final QuorateClientBuilder builder = QuorateClient.builder()
                .seeds(addresses)
                .replicationFactor(replicas)
                .readQuorum(quorum)
                .writeQuorum(quorum);
        return binary
                ? builder.policy(KeyValuePolicy.binary(MAX_KEY_BYTES, MAX_VALUE_BYTES))
                        .maxInFlightBytes(LARGE_IN_FLIGHT_BYTES)
                        .requestTimeout(TIMEOUT)
                        .attemptTimeout(TIMEOUT)
                : builder;
    }
}

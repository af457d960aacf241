package io.quorate.transport.grpc;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.bench.Clients;
import io.quorate.bench.Keys;
import io.quorate.quorum.ReadFanOut;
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
     * @param binary whether values are larger than what clients take unless told otherwise, now or later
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
     * @param large whether the client also puts large values
     */
    public static Load of(final int replicas, final int valueBytes, final boolean large) {
        int count = MAX_KEYS;
        while (count > MIN_KEYS && (long) count * valueBytes * replicas > STORE_BYTES) {
            count /= 2;
        }
        final byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        return new Load(
                replicas,
                new Keys(count, KEY_BYTES),
                value,
                large || valueBytes > KeyValuePolicy.ORIGINAL_MAX_VALUE_BYTES);
    }

    /** The same with at least so many keys. */
    Load withKeys(final int count) {
        return new Load(replicas, new Keys(Integer.highestOneBit(2 * count - 1), KEY_BYTES), value, binary);
    }

    int replicas() {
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
    QuorateClient connect(final List<String> addresses, final Transport transport) {
        return connect(addresses, transport, ReadFanOut.ALL);
    }

    QuorateClient connect(final List<String> addresses, final Transport transport, final ReadFanOut fanOut) {
        return Clients.connect(builder(addresses).transport(transport).readFanOut(fanOut), addresses.size());
    }

    /**
     * Puts every key, with long timeouts, since the nodes' JVM may be cold.
     *
     * @param addresses of the nodes
     * @param transport to them; closed afterwards
     */
    public void preload(final List<String> addresses, final Transport transport) {
        preload(addresses, transport, 0, keys.count());
    }

    /** Puts the keys from one number to below another. */
    void preload(final List<String> addresses, final Transport transport, final int from, final int to) {
        final int concurrency = Math.max(1, Math.min(MAX_CONCURRENCY, CONCURRENT_BYTES / Math.max(1, value.length)));
        try (QuorateClient client = builder(addresses)
                .transport(transport)
                .dialTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .attemptTimeout(TIMEOUT)
                .batchConcurrency(concurrency)
                .connect()) {
            final List<byte[]> all = new ArrayList<>();
            for (int i = from; i < to; i++) {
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

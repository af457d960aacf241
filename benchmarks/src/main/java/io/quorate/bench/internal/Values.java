package io.quorate.bench.internal;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.DefaultPolicy;
import java.util.Arrays;
import java.util.List;

/** The values of the benchmarks that take their length as a parameter. */
public final class Values {

    private static final int MAX_KEY_BYTES = 128;

    private Values() {}

    /** {@return a new value of text} */
    public static byte[] of(final int bytes) {
        final byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) 'v');
        return value;
    }

    /** {@return the builder, set to take values of that length} It keeps the default policy if that admits them. */
    public static QuorateClientBuilder admitting(final int bytes, final QuorateClientBuilder builder) {
        return bytes <= DefaultPolicy.ANY_BYTES.maxValueBytes()
                ? builder
                : builder.policy(KeyValuePolicy.binary(MAX_KEY_BYTES, bytes));
    }

    /** {@return a client, as from {@link Clients#connect(List, Transport)}, that takes values of that length} */
    public static QuorateClient connect(final int bytes, final List<String> servers, final Transport transport) {
        return Clients.connect(
                admitting(bytes, QuorateClient.builder().seeds(servers).transport(transport)), servers.size());
    }
}

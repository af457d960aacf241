package io.quorate.url.internal;

import io.quorate.engine.Replication;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import java.util.ServiceLoader;

/** Creates the transport of a scheme. It is found by {@link ServiceLoader}, and must load without the transport's libraries. */
public interface TransportProvider {

    Scheme scheme();

    /** Throws an {@link IllegalArgumentException} for parameters that cannot be used. The rest is the client's. */
    Transport create(ClientUrl url, Replication replication, KeyValuePolicy policy);

    /** The size of the largest request or answer under a policy, or the default if that is enough. */
    static int messageBytes(final KeyValuePolicy policy, final int defaultBytes) {
        final int framingBytes = 64 << 10;
        return Math.max(defaultBytes, policy.maxKeyBytes() + policy.maxValueBytes() + framingBytes);
    }
}

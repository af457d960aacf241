package io.quorate.validation.internal;

import io.quorate.validation.KeyValuePolicy;
import org.jspecify.annotations.Nullable;

/** The policy of a builder that has neither a URL nor a policy: any bytes, but the original rules on servers of the {@code kvstore} contract. */
public final class DefaultPolicy implements KeyValuePolicy {

    /** The limits of a client that sets none, which are those of a node that sets none. */
    public static final KeyValuePolicy ANY_BYTES = KeyValuePolicy.binary(256, 1 << 20);

    public static final KeyValuePolicy WITHOUT_URL = new DefaultPolicy();

    private DefaultPolicy() {}

    /** {@return what a client with that policy may send to a server that does not take any bytes} */
    public static KeyValuePolicy onOlderServers(final KeyValuePolicy policy) {
        return policy instanceof DefaultPolicy ? KeyValuePolicy.original() : policy;
    }

    @Override
    public @Nullable String validateKey(final byte[] bytes, final int offset, final int length) {
        return ANY_BYTES.validateKey(bytes, offset, length);
    }

    @Override
    public @Nullable String validateValue(final byte[] bytes, final int offset, final int length) {
        return ANY_BYTES.validateValue(bytes, offset, length);
    }

    @Override
    public boolean requiresText() {
        return false;
    }

    @Override
    public int maxKeyBytes() {
        return ANY_BYTES.maxKeyBytes();
    }

    @Override
    public int maxValueBytes() {
        return ANY_BYTES.maxValueBytes();
    }
}

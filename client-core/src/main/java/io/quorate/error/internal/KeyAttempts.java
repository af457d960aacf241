package io.quorate.error.internal;

import io.quorate.version.Version;
import java.util.AbstractList;
import java.util.List;

/** The attempts of a change in doubt, which know their key. Any other key would truthfully say that it has none of them. */
public final class KeyAttempts extends AbstractList<Version> {
    private final byte[] key;
    private final List<Version> attempts;

    public KeyAttempts(final byte[] key, final List<Version> attempts) {
        this.key = key.clone();
        this.attempts = List.copyOf(attempts);
    }

    public byte[] key() {
        return key.clone();
    }

    @Override
    public Version get(final int index) {
        return attempts.get(index);
    }

    @Override
    public int size() {
        return attempts.size();
    }
}

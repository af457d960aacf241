package io.quorate.ringsource.internal;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Opens {@code file:PATH}. */
public final class FileRingSourceProvider implements RingSourceProvider {

    /** Creates a provider. */
    public FileRingSourceProvider() {
        // For ServiceLoader.
    }

    @Override
    public String scheme() {
        return "file";
    }

    @Override
    public RingSource open(final String address) {
        if (address.isEmpty()) {
            throw new IllegalArgumentException("no file is named: write file:PATH");
        }
        try {
            return new FileRingSource(Path.of(address));
        } catch (final InvalidPathException e) {
            throw new IllegalArgumentException("\"" + address + "\" cannot be a file: " + e.getMessage(), e);
        }
    }
}

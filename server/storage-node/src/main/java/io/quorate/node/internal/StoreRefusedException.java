package io.quorate.node.internal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A folder cannot be used as a store: it belongs to another node, is in use, is damaged, or holds something else.
 * Nothing was changed in it.
 */
public final class StoreRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message names the folder, what is wrong with it, and the fix
     */
    public StoreRefusedException(final String message) {
        super(message);
    }

    /**
     * Creates the exception.
     *
     * @param message names the folder, what is wrong with it, and the fix
     * @param cause what was noticed, or null
     */
    public StoreRefusedException(final String message, final @Nullable Throwable cause) {
        super(message, cause);
    }
}
